package org.candour.engine.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.StepEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.RequestedChanges;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Reads the versions of one review's documents, and which of them are signed off. */
public record ReviewDocuments(ReviewStatus review, List<KnownEntry> entries) {

  public static ReviewDocuments of(ReviewStatus review, List<JournalEntry> journal) {
    return new ReviewDocuments(review, Journal.of(journal).known());
  }

  /** Returns every version of every document, oldest first, without those withdrawn. */
  public List<DocumentVersion> versions() {
    return attachments()
        .filter(KnownEntry::isActive)
        .flatMap(known -> DocumentVersion.of(known).stream())
        .toList();
  }

  /** Returns the versions of one document, oldest first. */
  public List<DocumentVersion> versions(String document, Optional<String> agency) {
    return versions().stream()
        .filter(version -> version.document().equals(document) && version.agency().equals(agency))
        .toList();
  }

  public Optional<DocumentVersion> version(String document, Optional<String> agency, int number) {
    return versions(document, agency).stream()
        .filter(version -> version.number() == number)
        .findFirst();
  }

  /** Returns the newest version that has not been erased. */
  public Optional<DocumentVersion> latest(String document, Optional<String> agency) {
    return versions(document, agency).stream()
        .filter(version -> !version.isErased())
        .reduce((earlier, later) -> later);
  }

  /** Returns the latest attached report that was approved outside the service. */
  public Optional<DocumentVersion> outsideReport() {
    return versions().stream()
        .filter(
            version ->
                version.document().equals(ReviewDocument.OUTSIDE_REPORT) && !version.isErased())
        .reduce((earlier, later) -> later);
  }

  /** A withdrawn version keeps its number, because a comment or a decision may name it. */
  int nextNumber(String document, Optional<String> agency) {
    return 1
        + attachments()
            .flatMap(known -> DocumentVersion.of(known).stream())
            .filter(
                version -> version.document().equals(document) && version.agency().equals(agency))
            .mapToInt(DocumentVersion::number)
            .max()
            .orElse(0);
  }

  private Stream<KnownEntry> attachments() {
    return entries.stream()
        .filter(
            known ->
                known.event() instanceof FileEvent.FileAttached file
                    && file.review().equals(Optional.of(review.review())));
  }

  /**
   * Returns the latest version that every sign-off has approved. Empty until then, if it was sent
   * back, and if the policy has no such step.
   */
  public Optional<DocumentVersion> approved(String document) {
    List<StepStatus> all = signOffs(document);
    if (all.stream().anyMatch(step -> isLast(step, all) && signedOffAt(step, document).isEmpty())) {
      return Optional.empty();
    }
    List<List<DocumentVersion>> approvals =
        all.stream()
            // An earlier release may have stored a sign-off without a version.
            .filter(step -> signedOffAt(step, document).isPresent())
            .map(step -> approvedAt(step, document))
            .toList();
    return approvals.stream()
        .flatMap(List::stream)
        .filter(version -> approvals.stream().allMatch(each -> each.contains(version)))
        .reduce((earlier, later) -> later);
  }

  /** Returns each version that a step has signed off, in order. */
  private List<DocumentVersion> approvedAt(StepStatus step, String document) {
    Optional<ReviewStepKey> key = Optional.of(new ReviewStepKey(review.review(), step.step().id()));
    return entries.stream()
        .filter(known -> known.isActive() && ReviewStepKey.from(known.event()).equals(key))
        .filter(
            known ->
                known.event() instanceof ProgressEvent.StepDone
                    || ReviewJournalIndex.outcomeOf(known.event())
                        .filter(outcome -> approves(step.step(), outcome))
                        .isPresent())
        .flatMap(known -> signedBy(known, step.step(), document).stream())
        .toList();
  }

  /** Whether a step was last completed while only other versions were attached, or signed off. */
  public boolean cameAfter(DocumentVersion version, StepStatus step) {
    Optional<KnownEntry> repeat = lastRepeatOf(step);
    long sequence = repeat.map(KnownEntry::sequence).or(step::sequence).orElse(0L);
    EventTime when = repeat.map(KnownEntry::happened).or(step::met).orElseThrow();
    List<KnownEntry> earlier =
        entries.stream()
            .filter(known -> known.sequence() < sequence)
            .filter(known -> !known.happened().day().isAfter(when.day()))
            .toList();
    ReviewDocuments then = new ReviewDocuments(review, earlier);
    return Stream.concat(
            Stream.of(then.versions(version.document(), version.agency())),
            signOffs(version.document()).stream()
                .map(at -> then.approvedAt(at, version.document())))
        .anyMatch(versions -> !versions.isEmpty() && !versions.contains(version));
  }

  /** A step that sent a report keeps the date of its first sending, however often it is sent. */
  private Optional<KnownEntry> lastRepeatOf(StepStatus step) {
    Optional<ReviewStepKey> key = Optional.of(new ReviewStepKey(review.review(), step.step().id()));
    return entries.stream()
        .filter(known -> known.sequence() > step.sequence().orElse(Long.MAX_VALUE))
        .filter(known -> known.isActive() && known.event() instanceof ProgressEvent.StepDone)
        .filter(known -> ReviewStepKey.from(known.event()).equals(key))
        .reduce((earlier, later) -> later);
  }

  /**
   * Returns the version that others work from: the approved one or, if the document needs no
   * sign-off, the latest once its step is complete.
   */
  public Optional<DocumentVersion> issued(ReviewDocument document) {
    if (needsSignOff(document.id())) {
      return approved(document.id());
    }
    return review
        .step(document.step().id())
        .filter(step -> step.state() == StepStatus.State.MET)
        .flatMap(step -> latest(document.id(), Optional.empty()));
  }

  /**
   * Whether a version is a draft: it needs sign-off and lacks it, or its paper is still a draft.
   */
  public boolean isDraft(DocumentVersion version, Framework framework) {
    boolean unsigned =
        needsSignOff(version.document())
            && !approved(version.document()).equals(Optional.of(version));
    return unsigned
        || ReviewDocument.find(review.type(), version.document()).stream()
            .flatMap(
                document ->
                    framework.papers().values().stream()
                        .filter(
                            paper ->
                                paper.review().equals(review.type().id())
                                    && paper.drawnFrom().contains(document.step().id())))
            .flatMap(paper -> paper.draftUntil().stream())
            .anyMatch(step -> review.step(step).flatMap(StepStatus::met).isEmpty());
  }

  /** Whether any step that applies to this review signs the document off. */
  public boolean needsSignOff(String document) {
    return !signOffs(document).isEmpty();
  }

  /** Returns the steps that sign a document off and apply to this review, in framework order. */
  public List<StepStatus> signOffs(String document) {
    return ReviewDocument.find(review.type(), document).stream()
        .flatMap(
            found -> Stream.concat(found.signOffs().stream(), found.undeclaredSignOffs().stream()))
        .flatMap(step -> review.step(step.id()).stream())
        .filter(step -> step.state() != StepStatus.State.NOT_ASKED)
        .filter(step -> step.history().silence().isEmpty()) // silence names no version
        .toList();
  }

  private boolean isLast(StepStatus step, List<StepStatus> all) {
    return all.stream()
        .noneMatch(later -> review.type().precedes(step.step().id(), later.step().id()));
  }

  /** Returns the version that one step has signed off, if it has. */
  public Optional<DocumentVersion> signedOffAt(StepStatus step, String document) {
    return step.sequence()
        .filter(sequence -> step.state() == StepStatus.State.MET)
        .filter(sequence -> approves(step.step(), step.outcome().orElse("")))
        .flatMap(
            sequence -> entries.stream().filter(known -> known.sequence() == sequence).findFirst())
        .flatMap(known -> signedBy(known, step.step(), document));
  }

  /**
   * A sign-off made outside the service applies to the first version that is attached. One whose
   * step does not ask for the version applies to the latest at the time.
   */
  private Optional<DocumentVersion> signedBy(KnownEntry known, Step step, String document) {
    if (!known.isOutside()
        && step.questions().stream().anyMatch(ask -> ask.field().id().equals(document))) {
      return named(known, document);
    }
    Stream<DocumentVersion> versions = versions(document, Optional.empty()).stream();
    return (known.isOutside()
            ? versions.findFirst()
            : versions
                .filter(version -> version.sequence() < known.sequence())
                .reduce((earlier, later) -> later))
        .filter(version -> !version.isErased());
  }

  /** Whether a version came with an outside body's reply, and so is not the letter of the next. */
  public boolean cameWithEarlierReply(DocumentVersion version) {
    return RequestedChanges.in(review, entries)
        .filter(RequestedChanges::isResubmission)
        .anyMatch(
            changes -> named(changes.entry(), version.document()).equals(Optional.of(version)));
  }

  /** Returns the version of a document that an entry names. */
  public Optional<DocumentVersion> named(KnownEntry known, String document) {
    Value value = known.event().answers().get(document);
    return value != null && value.open() instanceof Value.Document named
        ? version(document, DocumentBinder.agencyOf(known.event()), named.version())
            .filter(version -> !version.isErased())
        : Optional.empty();
  }

  /** Returns the version that was sent back, until the document is submitted or decided again. */
  public Optional<DocumentVersion> sentBack(ReviewDocument document) {
    return sentBackBy(document)
        .flatMap(
            known ->
                isResubmission(known, document)
                    ? signedOffBefore(known, document)
                    : named(known, document.id()));
  }

  /** Whether an entry is an outside body's request to write the document again. */
  private boolean isResubmission(KnownEntry known, ReviewDocument document) {
    return RequestedChanges.madeBy(known, review.type())
        .filter(changes -> changes.isResubmission() && changes.mayRepeat(document.step().id()))
        .filter(
            changes ->
                document.signOffs().stream()
                    .anyMatch(signOff -> signOff.id().equals(changes.approval().reply().of())))
        .isPresent();
  }

  private Optional<DocumentVersion> signedOffBefore(KnownEntry entry, ReviewDocument document) {
    ReviewDocuments then =
        new ReviewDocuments(
            review, entries.stream().filter(known -> known.sequence() < entry.sequence()).toList());
    return signOffs(document.id()).stream()
        .flatMap(step -> then.approvedAt(step, document.id()).stream())
        .reduce((earlier, later) -> later);
  }

  /** Returns the entry that sent a document back, until it is submitted or decided again. */
  public Optional<KnownEntry> sentBackBy(ReviewDocument document) {
    List<Step> signOffs = document.signOffs();
    Optional<KnownEntry> returned = Optional.empty();
    for (KnownEntry known : entries) {
      if (!known.isActive()
          || !(known.event() instanceof StepEvent event)
          || !event.review().equals(review.review())) {
        continue;
      }
      Optional<String> outcome = ReviewJournalIndex.outcomeOf(known.event());
      if (outcome.isEmpty() && !(known.event() instanceof ProgressEvent.StepDone)) {
        continue;
      }
      Optional<Step> signOff = review.type().step(event.step()).filter(signOffs::contains);
      if (signOff.isPresent()) {
        returned =
            approves(signOff.get(), outcome.orElse("")) ? Optional.empty() : Optional.of(known);
      } else if (event.step().equals(document.step().id())) {
        returned = Optional.empty();
      } else if (isResubmission(known, document)) {
        returned = Optional.of(known);
      }
    }
    return returned;
  }

  /** Whether an outcome accepts the document, rather than sending it back or abandoning it. */
  public static boolean approves(Step step, String outcome) {
    return StepGraph.approves(step, outcome);
  }

  /**
   * A sign-off that a later version has overtaken.
   *
   * @param finding what has the step offered again
   */
  public record LaterVersion(
      ReviewDocument document,
      DocumentVersion version,
      StepStatus step,
      Assessment.Attention finding) {}

  public List<LaterVersion> laterVersions() {
    List<LaterVersion> found = new ArrayList<>();
    for (ReviewDocument document : ReviewDocument.of(review.type())) {
      Optional<DocumentVersion> latest = latest(document.id(), Optional.empty());
      List<StepStatus> all = latest.isEmpty() ? List.of() : signOffs(document.id());
      for (StepStatus step : all) {
        DocumentVersion newest = latest.orElseThrow();
        if (signedOffAt(step, document.id()).filter(signed -> !signed.equals(newest)).isEmpty()) {
          continue;
        }
        long signedAt = step.sequence().orElseThrow();
        Optional<DocumentVersion> approved = approved(document.id());
        // Sign-offs that chose different versions would otherwise have no way to agree.
        if (newest.sequence() > signedAt
            || (approved.isEmpty() && all.stream().allMatch(StepStatus::isDone))) {
          Assessment.Attention finding =
              new Assessment.Attention(signedAt, notSignedOff(document, step, newest, approved));
          found.add(new LaterVersion(document, newest, step, finding));
        }
      }
    }
    return found;
  }

  private static Reason notSignedOff(
      ReviewDocument document,
      StepStatus step,
      DocumentVersion latest,
      Optional<DocumentVersion> approved) {
    return Reason.of(
            step.step().rule(),
            "Version %d of “%s” is not signed off.".formatted(latest.number(), document.name())
                + approved
                    .map(version -> " Version " + version.number() + " remains the approved one.")
                    .orElse(""))
        .withRemedy("Record “" + step.step().name() + "” again, or withdraw the later version.");
  }
}
