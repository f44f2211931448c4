package org.candour.application.meetings.packs;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the return or reply that a file came with.
 *
 * @param journal the entries that the reader may see, as they were when the pack was created
 */
record FileOwners(Journal journal) {

  /** A reply names its files. Any other file of an agency's step is part of its latest return. */
  OnlineDetails of(FileView file) {
    Set<Long> versions =
        Stream.concat(Stream.of(file), file.earlier().stream())
            .map(FileView::sequence)
            .collect(Collectors.toSet());
    return journal
        .active()
        .filter(
            known ->
                known.event() instanceof QuestionEvent.QuestionReplied reply
                    && reply.files().stream().anyMatch(versions::contains))
        .findFirst()
        .or(() -> latestReturn(file))
        .map(known -> OnlineDetails.holding(Map.of(known.sequence(), 1)))
        .orElse(OnlineDetails.NONE);
  }

  private Optional<KnownEntry> latestReturn(FileView file) {
    return journal
        .active()
        .filter(
            known ->
                known.event() instanceof ProgressEvent.StepDone done
                    && done.agency().isPresent()
                    && done.agency().equals(file.agency())
                    && file.of().equals(Optional.of(new ReviewStepKey(done.review(), done.step()))))
        .reduce((earlier, later) -> later);
  }
}
