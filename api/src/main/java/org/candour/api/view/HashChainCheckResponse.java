package org.candour.api.view;

/** Whether a journal's hash chain matches the stored bytes, with an explanation. */
public record HashChainCheckResponse(boolean holds, String says) {
  public static HashChainCheckResponse of(boolean holds) {
    return new HashChainCheckResponse(
        holds,
        holds
            ? "Every entry is as it was written, and none is missing between them."
            : "The chain is broken: an entry was changed or is missing. Tell whoever runs this"
                + " service.");
  }
}
