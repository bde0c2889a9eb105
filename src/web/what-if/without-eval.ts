import { z } from "zod";

// A report's security policy forbids `eval`. This module must be imported first, because schemas read the setting when they are created.
z.config({ jitless: true });
