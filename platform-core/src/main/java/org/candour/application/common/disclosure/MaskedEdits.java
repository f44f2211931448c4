package org.candour.application.common.disclosure;

import java.util.List;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.AccessEngine;
import org.candour.engine.protections.MaskedEdit;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;

/** Applies {@link MaskedEdit} to what the caller saves about a case, or else rolls back. */
public record MaskedEdits(RequestContext request, String caseId) {
  /** Returns the event with the words behind any markers. */
  public MaskedEdit.Restored restore(JournalEvent event) {
    if (!MaskedEdit.hasMarker(event)) {
      return new MaskedEdit.Restored(event, List.of());
    }
    LoadedCase loaded = request.load(caseId);
    return edit(loaded)
        .restore(event, loaded.caseFile().journal())
        .orElseThrow(RollbackException.refusal(MaskedEdit.REFUSAL));
  }

  /** Returns a text with the words behind any markers, and without the labels that a page adds. */
  public String restore(String typed, String stored) {
    String text = typed.replace(RestrictedContent.LABEL, "");
    return text.contains(RestrictedWords.MARKER)
        ? edit(request.load(caseId))
            .restore(List.of(text), List.of(stored.replace(RestrictedContent.LABEL, "")))
            .orElseThrow(RollbackException.refusal(MaskedEdit.REFUSAL))
            .get(0)
            .whole()
        : text;
  }

  private MaskedEdit edit(LoadedCase loaded) {
    return new MaskedEdit(
        AccessEngine.visibility(loaded.caseFile(), loaded.assessment(), request.person())
            .restricted()
            .words(),
        RestrictedContent.in(loaded.caseFile().journal()).words());
  }
}
