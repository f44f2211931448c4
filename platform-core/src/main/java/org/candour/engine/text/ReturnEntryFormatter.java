package org.candour.engine.text;

import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/** Describes changes to one agency's return. */
record ReturnEntryFormatter(CaseNames names) {

  EntryText text(ReturnEvent event) {
    String agency = FrameworkNames.agency(names.framework(), event.agency());
    if (event instanceof ReturnEvent.ReturnClosed) {
      return EntryText.of("Request closed: return not received", agency + ".");
    }
    if (event instanceof ReturnEvent.MoreTimeRequested asked) {
      return EntryText.of(
          "More time requested",
          agency + " asked for until " + LondonTime.format(asked.until()) + ".");
    }
    if (event instanceof ReturnEvent.ReturnUploaded uploaded) {
      return EntryText.of(
          "Return uploaded", agency + ": the file in entry " + uploaded.file() + ".");
    }
    if (event instanceof ReturnEvent.ColleagueProposed) {
      return EntryText.of("Colleague proposed as contact", agency + ".");
    }
    if (event instanceof ReturnEvent.ReturnProposalAnswered answered) {
      return EntryText.of(
          answered.agreed() ? "Agency’s request agreed" : "Agency’s request declined",
          agency + " asked in entry " + answered.sequence() + ".");
    }
    ReturnEvent.ReturnRestricted restricted = (ReturnEvent.ReturnRestricted) event;
    return EntryText.of(
        "Restrictions on a return set",
        agency
            + ": "
            + Plural.count(restricted.questions().size(), "answer")
            + " and "
            + Plural.count(restricted.files().size(), "file")
            + " restricted.");
  }
}
