package org.candour.engine.text;

import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Paper;

/** Describes entries about the files of a case. */
record FileEntryFormatter(CaseNames names) {
  EntryText text(FileEvent event) {
    if (event instanceof FileAttached fileAttached) {
      return attached(fileAttached);
    }
    return EntryText.GENERIC;
  }

  private EntryText attached(FileAttached fileAttached) {
    String where =
        fileAttached.of().map(of -> ": " + targetName(of)).orElse("")
            + fileAttached
                .agency()
                .map(a -> ", " + FrameworkNames.agency(names.framework(), a))
                .orElse("");
    return EntryText.of(
        (fileAttached.file().replaces().isPresent() ? "New version of a file" : "File attached")
            + where,
        fileAttached
            .file()
            .replaces()
            .map(place -> "It replaces the file in entry " + place + ".")
            .stream()
            .toArray(String[]::new));
  }

  private String targetName(ReviewStepKey of) {
    if (names.assessment().plan().action(of.step(), of.review()).isPresent()) {
      return "action " + ActionEntryFormatter.number(of.step());
    }
    return of.step().equals(Paper.REFERRAL) ? "the referral" : names.step(of.review(), of.step());
  }
}
