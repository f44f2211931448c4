package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.pathway.Paper;
import org.candour.engine.PaperEngine;
import org.candour.engine.access.PaperSource;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A review as it was known when a pack was created, limited to what the reader may see today.
 *
 * @param heading the heading for its parts; empty if the whole pack is about this review
 * @param takenBack the sequence numbers of withdrawn entries, including those withdrawn since
 * @param corrected the sequence number of each entry's last correction up to that time, by the
 *     entry's sequence number
 * @param unsafe the addresses to withhold even from a full reader, because a pack is passed around
 */
record PackReviewSnapshot(
    CaseView view,
    ReviewStatus review,
    String heading,
    Instant made,
    Set<Long> takenBack,
    Map<Long, Long> corrected,
    RestrictedWords unsafe,
    PaperSubjects subjects) {

  static PackReviewSnapshot of(
      CaseView view,
      ReviewStatus review,
      String heading,
      Instant made,
      RestrictedWords unsafe,
      PaperSubjects subjects) {
    Map<Long, Long> corrected = new HashMap<>();
    view.history().stream()
        .filter(entry -> entry.effective() && !entry.metadata().recorded().isAfter(made))
        .forEach(
            entry -> {
              if (entry.event() instanceof Corrected correction) {
                corrected.put(correction.sequence(), entry.sequence());
              }
            });
    return new PackReviewSnapshot(
        view,
        review,
        heading,
        made,
        Journal.of(view.history()).known().stream()
            .filter(KnownEntry::withdrawn)
            .map(KnownEntry::sequence)
            .collect(Collectors.toSet()),
        corrected,
        unsafe,
        subjects);
  }

  List<PaperSource> sources(Paper paper) {
    return PaperEngine.paperSources(
        view.history(), review, paper, made, view.seenSubjects(), view.frameworks());
  }

  String agency(String id) {
    return FrameworkNames.agency(view.framework(), id);
  }

  /** Returns the sequence number of the last entry that changed any of the given entries. */
  long lastChange(Set<Long> from) {
    return from.stream()
        .mapToLong(sequence -> corrected.getOrDefault(sequence, sequence))
        .max()
        .orElse(0);
  }

  /** Lists those of the given entries that are withheld from the reader or were withdrawn. */
  String omitted(Set<Long> from) {
    return from.stream()
        .filter(sequence -> view.redacted().contains(sequence) || takenBack.contains(sequence))
        .sorted()
        .map(String::valueOf)
        .collect(Collectors.joining(","));
  }

  /** Creates a row for typed text, without any address that is withheld. */
  Row row(String label, String text) {
    return new Row(label, false, "", FittedTables.in(AnswerPassages.of(unsafe.withholdFrom(text))));
  }

  /** Creates a text part. Withheld words change its variant, which outdates any stored PDF. */
  PackedPart part(String key, String title, String from, String variant, List<Passage> passages) {
    boolean withholds = !unsafe.isEmpty() && passages.toString().contains(RestrictedWords.MARKER);
    return new PackedPart(
        view.id() + "/" + key,
        view.id(),
        heading,
        title,
        from,
        withholds ? variant + PackedPart.compiled(passages) : variant,
        passages,
        Optional.empty());
  }

  /** Creates a file part. */
  PackedPart part(FileView file, String from) {
    String name = unsafe.withholdFrom(file.name());
    return new PackedPart(
        view.id() + "/file/" + file.id(),
        view.id(),
        heading,
        name,
        from,
        name.equals(file.name()) ? "" : name,
        List.of(),
        Optional.of(file));
  }
}
