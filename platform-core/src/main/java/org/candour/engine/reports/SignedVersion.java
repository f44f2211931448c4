package org.candour.engine.reports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.UnapprovedSending;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A version of a review's report that was signed off, whether or not it has since been changed.
 *
 * @param number its place among the signed versions, from 1
 * @param sent when it was recorded as sent, with any correction to that date
 */
public record SignedVersion(int number, JournalEntry signOff, Optional<EventTime> sent) {

  /** Returns every signed version, oldest first. */
  public static List<SignedVersion> all(ReviewStatus review, List<JournalEntry> journal) {
    List<SignedVersion> versions = new ArrayList<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof ReportEvent.ReportSignedOff signed
          && signed.review().equals(review.review())) {
        versions.add(
            new SignedVersion(versions.size() + 1, entry, sending(review, entry, journal)));
      }
    }
    return versions;
  }

  /** Returns the latest signed version, unless the report has been changed since. */
  public static Optional<SignedVersion> current(ReviewStatus review, List<JournalEntry> journal) {
    Optional<JournalEntry> response = ReportStatus.of(review.review(), journal).response();
    return all(review, journal).stream()
        .filter(version -> response.equals(Optional.of(version.signOff())))
        .findFirst();
  }

  /** What was sent after a change, or after another report was attached, was something else. */
  private static Optional<EventTime> sending(
      ReviewStatus review, JournalEntry signOff, List<JournalEntry> journal) {
    List<String> steps = review.type().report().map(ReportTemplate::sentAt).orElse(List.of());
    return Journal.of(journal)
        .active()
        .filter(known -> known.sequence() > signOff.sequence())
        .takeWhile(known -> !replacesReport(known.event(), review.review()))
        .filter(known -> !UnapprovedSending.is(known))
        .filter(
            known ->
                ReviewJournalIndex.completedBy(known.event())
                    .filter(
                        key -> key.review().equals(review.review()) && steps.contains(key.step()))
                    .isPresent())
        .findFirst()
        .map(KnownEntry::happened);
  }

  private static boolean replacesReport(JournalEvent event, String review) {
    if (event instanceof FileEvent.FileAttached file) {
      return file.review().equals(Optional.of(review))
          && file.document()
              .filter(of -> of.id().equals(ReviewDocument.OUTSIDE_REPORT))
              .isPresent();
    }
    return event instanceof ReportEvent change
        && change.review().equals(review)
        && (event instanceof ReportEvent.ReportSectionSaved
            || ReportStatus.signerOf(event).isPresent());
  }

  public LocalDate signedOn() {
    return LondonTime.dayOf(signOff.metadata().recorded());
  }

  public Optional<LocalDate> sentOn() {
    return sent.map(EventTime::day);
  }

  /** Such a date may be true, so it is recorded and pointed out. */
  public boolean wasSentBeforeSignOff() {
    return sentOn().filter(signedOn()::isAfter).isPresent();
  }

  /** Returns the report's status just after this sign-off. */
  public ReportStatus status(List<JournalEntry> journal) {
    return ReportStatus.of(
        ((ReportEvent) signOff.event()).review(),
        journal.stream().filter(entry -> entry.sequence() <= signOff.sequence()).toList());
  }
}
