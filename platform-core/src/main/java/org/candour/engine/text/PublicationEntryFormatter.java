package org.candour.engine.text;

import org.candour.domain.journal.PublicationEvent;

/** Describes the stages of a release. */
record PublicationEntryFormatter(CaseNames names) {
  EntryText text(PublicationEvent event) {
    if (event instanceof PublicationEvent.ReleaseSubmitted submitted) {
      return EntryText.of(
          "Publication sent to " + names.person(submitted.checker()) + " for confirmation",
          "Details of the case that the search found: " + submitted.matches() + ".",
          "Parts that it could not check: " + submitted.unchecked() + ".");
    }
    if (event instanceof PublicationEvent.ReleasePublished published) {
      if (!published.reachesPublic()) {
        return EntryText.of("Released to the agencies");
      }
      return EntryText.of(
          published.hosted() ? "Published on the public page" : "Published on another website");
    }
    if (event instanceof PublicationEvent.ReleaseWithdrawn withdrawn) {
      return EntryText.of("Publication withdrawn" + (withdrawn.urgent() ? " urgently" : ""));
    }
    if (event instanceof PublicationEvent.ReleaseConfirmed) {
      return EntryText.of("Publication confirmed by a second person");
    }
    if (event instanceof PublicationEvent.ReleaseReturned) {
      return EntryText.of("Publication returned for changes");
    }
    return EntryText.of(
        event instanceof PublicationEvent.ReleaseKept
            ? "Publication to stay public after the case is erased"
            : "Publication prepared");
  }
}
