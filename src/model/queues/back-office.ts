import { Simulation } from "../../kernel/simulation.ts";
import { QUEUES } from "../../scenario/parts/queues.ts";
import type { Book } from "./book.ts";

/**
 * The books of a set, with their queues and reconciliation, on a clock of their own.
 *
 * No request waits for the books. So their events are kept apart from the set's, and run in batches when the state of
 * a book is needed. Code that keeps a book must call `catchUp` before each access.
 */
export class BackOffice {
  /** Clock of the books, never ahead of the set's clock. */
  readonly sim: Simulation;
  private readonly setSim: Simulation;
  private readonly allBooks: readonly Book[];
  private readonly refusing: readonly Book[];
  private readonly wallet: Book;
  private readonly lists: Book | undefined;
  private readonly orders: Book | undefined;
  private readonly avatars: Book | undefined;

  /** @param open creates the books on the given clock, the wallet first */
  constructor(name: string, setSim: Simulation, open: (sim: Simulation) => readonly Book[]) {
    this.sim = new Simulation({ id: setSim.id, name });
    this.setSim = setSim;
    this.allBooks = open(this.sim);
    this.refusing = this.allBooks.filter(
      ({ name: book, refusesWhenFull }) => refusesWhenFull && QUEUES.some((queue) => queue === book),
    );
    this.wallet = this.allBooks[0];
    this.lists = this.allBooks.find(({ name: book }) => book === "lists");
    this.orders = this.allBooks.find(({ name: book }) => book === "orders");
    this.avatars = this.allBooks.find(({ name: book }) => book === "avatars");
  }

  /** All books in their current state, the wallet first. */
  get books(): readonly Book[] {
    this.catchUp();
    return this.allBooks;
  }

  /** The current state of the book with this name; undefined if the scenario does not have it. */
  book(name: string): Book | undefined {
    return this.books.find((book) => book.name === name);
  }

  /** Whether a full queue rejects the opening or new order that arrives now. */
  refusesPacket(): boolean {
    if (this.refusing.length === 0) return false;
    this.catchUp();
    return this.refusing.some((book) => book.refuses());
  }

  /** A user opened a share at atMs. From then on the set owes the amount, and an entry in the user's list. */
  opened(atMs: number, amountFen: number, user: number): void {
    this.wallet.owe(atMs, amountFen, user);
    if (this.lists !== undefined) this.lists.owe(atMs, 0, user);
  }

  /** A user opened a share at atMs and is shown without a picture, which will follow. */
  pictureLeftOut(atMs: number, user: number): void {
    if (this.avatars !== undefined) this.avatars.owe(atMs, 0, user);
  }

  /** A user's order was created at atMs, and its record will follow. */
  ordered(atMs: number, user: number): void {
    if (this.orders !== undefined) this.orders.owe(atMs, 0, user);
  }

  /** The book at this index, which may be behind the set's clock. */
  bookAt(book: number): Book {
    return this.allBooks[book];
  }

  /** The book at this index, ready for a new message. A real-size queue first adds its own until now, so that its records stay in order. */
  bookToPublish(book: number): Book {
    if (this.allBooks[book].real !== undefined) this.catchUp();
    return this.allBooks[book];
  }

  /** Like `refuses`, without counting a rejection. */
  isRefusing(book: number): boolean {
    return this.allBooks[book].refusesWhenFull && this.books[book].queue.reportsFull;
  }

  /** Whether the queue at this index of the books rejects a message now. */
  refuses(book: number): boolean {
    if (this.allBooks[book].refusesWhenFull) this.catchUp();
    return this.allBooks[book].refuses();
  }

  /** Publishes a user's message at atMs to a queue that the scenario defines, given its index among the books. */
  publish(book: number, atMs: number, user: number, about: number): void {
    this.bookToPublish(book).send(atMs, user, about);
  }

  /** Counts messages that were published again, because a retry was not recognised. */
  publishedAgain(book: number, messages: number): void {
    this.allBooks[book].publishedTwice += messages;
  }

  /** Runs all events up to the current time of the set. */
  catchUp(): void {
    const { now } = this.setSim;
    if (this.sim.now < now) this.sim.runBefore(now);
  }
}
