// CI runs a sample of the cases where a test repeats one check many times (docs/testing.md).

const stride = Number(process.env.FAULTLINE_SAMPLE || 1);
if (!Number.isInteger(stride) || stride < 1) throw new Error("FAULTLINE_SAMPLE must be a positive whole number, such as 4.");

/**
 * All cases, or every nth from the first if FAULTLINE_SAMPLE is n.
 * @template Case
 * @param {Iterable<Case>} cases
 */
export const sample = (cases) => [...cases].filter((_, index) => index % stride === 0);
