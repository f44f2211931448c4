package org.candour.api.common.view;

/** Whether a journal's hash chain matches the stored bytes, with an explanation. */
public record HashChainCheckResponse(boolean holds, String says) {
  public static HashChainCheckResponse of(boolean holds) {
    return new HashChainCheckResponse(
        holds,
        holds
            ? "No entries have been changed or removed."
            : "The hash chain is broken: an entry has been changed or removed. Contact"
                + " the service operator.");
  }
}
