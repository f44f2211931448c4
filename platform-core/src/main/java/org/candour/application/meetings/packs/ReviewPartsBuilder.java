package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.family.Genogram;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.proof.ByteString;

/**
 * Builds the parts of a pack for one review: the referral, the genogram, the answers in policy
 * order, the chronology and the files.
 */
record ReviewPartsBuilder(PackReviewSnapshot snapshot) {
  private static final String WITHHELD =
      "Part of this return is withheld, because the agency has restricted it.";

  /**
   * Returns all the parts.
   *
   * @param genogram the family as it was known when the pack was created
   * @param files the case's files that the reader may see
   */
  List<PackedPart> all(Optional<Genogram> genogram, List<FileView> files) {
    List<PackedPart> parts = new ArrayList<>();
    answered(Paper.REFERRAL, snapshot.review().type().referral().rule()).forEach(parts::add);
    genogram.map(this::genogram).ifPresent(parts::add);
    snapshot.review().type().steps().stream()
        .filter(step -> !isBlind(step.id()))
        .flatMap(
            step ->
                answered(step.id(), step.rule())
                    .map(part -> sendsPack(step) ? part.usedAs(PackedPart.Use.LEFT_OUT) : part))
        .forEach(parts::add);
    new MergedChronology(snapshot).all().forEach(parts::add);
    Set<Long> transcribed = transcribedOriginals();
    files.stream()
        .filter(
            file ->
                file.of()
                    .filter(
                        key -> !key.step().equals(Paper.REFERRAL) && !isThisReview(key.review()))
                    .isEmpty())
        .flatMap(file -> file(file).stream())
        .map(
            part ->
                transcribed.contains(part.file().orElseThrow().sequence())
                    ? part.usedAs(PackedPart.Use.LINKED)
                    : part)
        .forEach(parts::add);
    return parts;
  }

  /** Readers may see different details of the family, so the picture is its own variant. */
  private PackedPart genogram(Genogram genogram) {
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Picture(genogram.drawing())));
    if (!genogram.omissions().isEmpty()) {
      passages.add(
          new Passage.Answer(
              "Not shown",
              genogram.omissions().stream()
                  .map(omission -> omission.member().displayName() + ": " + omission.reason())
                  .collect(Collectors.joining("\n"))));
    }
    return snapshot.part(
        "genogram", "Genogram", "", ByteString.utf8(passages.toString()).sha256().hex(), passages);
  }

  private static boolean sendsPack(Step step) {
    return step instanceof Step.Obligation duty
        && duty.completedBy(MeetingTask.Kind.PAPERS).isPresent();
  }

  private boolean isThisReview(String review) {
    return review.equals(snapshot.review().review());
  }

  /**
   * Returns whether the step is one of a mutually blind pair. Neither appears in a pack until both
   * are complete.
   */
  private boolean isBlind(String step) {
    return snapshot.review().type().blind().entrySet().stream()
        .flatMap(pair -> pair.getValue().stream().map(other -> List.of(pair.getKey(), other)))
        .anyMatch(pair -> pair.contains(step) && !pair.stream().allMatch(this::isFinished));
  }

  private boolean isFinished(String step) {
    return snapshot
        .review()
        .step(step)
        .filter(
            stepStatus -> stepStatus.state() == State.MET || stepStatus.state() == State.NOT_ASKED)
        .isPresent();
  }

  private Stream<PackedPart> answered(String step, Rule rule) {
    List<String> agencies = List.copyOf(snapshot.view().framework().knownAgencies());
    return snapshot.sources(drawnFrom(step, rule)).stream()
        .filter( // a withdrawn entry is shown only as withdrawn
            source ->
                snapshot.view().showsAnswers(source.sequence())
                    || snapshot.takenBack().contains(source.sequence())
                    || hasWithheldAnswers(source))
        .sorted(
            Comparator.comparing(
                source ->
                    source
                        .agency()
                        .filter(agency -> source.referral().isEmpty())
                        .map(agencies::indexOf)
                        .orElse(Integer.MAX_VALUE)))
        .flatMap(this::parts)
        .filter(
            part ->
                !part.passages().isEmpty()); // the audit trail already shows that the step was done
  }

  /** Defines a paper of one step's answers, excluding those shown in the merged chronology. */
  private Paper drawnFrom(String step, Rule rule) {
    return new Paper(
        "pack",
        "",
        rule,
        snapshot.review().type().id(),
        List.of(step),
        List.of(),
        Optional.empty(),
        new MergedChronology(snapshot)
            .mergingPapers()
            .map(PaperStatus::paper)
            .filter(paper -> paper.drawnFrom().contains(step))
            .findFirst()
            .flatMap(Paper::merges));
  }

  private Stream<PackedPart> parts(PaperSource source) {
    return source.referral().isEmpty() || snapshot.view().assessment().matter().isPresent()
        ? Stream.of(answered(source, false))
        : Stream.of(
            answered(source, true), answered(source, false).usedAs(PackedPart.Use.LEFT_OUT));
  }

  /** Returns a referral's answers under its page's headings, without any unsafe address. */
  private List<Passage> asSent(CaseReferral referral) {
    List<Passage> passages = new ArrayList<>();
    for (SentReferral.Part part : SentReferral.of(referral).partsToCirculate()) {
      passages.add(new Passage.Heading(part.title()));
      for (var given : part.answers()) {
        passages.add(
            new Passage.Answer(given.label(), snapshot.unsafe().withholdFrom(given.answer())));
      }
    }
    return passages;
  }

  private PackedPart answered(PaperSource source, boolean wholeReferral) {
    boolean withdrawn = snapshot.takenBack().contains(source.sequence());
    List<Passage> passages = new ArrayList<>();
    if (withdrawn) {
      passages.add(new Passage.Words("This was withdrawn after the pack was created."));
    } else {
      source.outcome().ifPresent(outcome -> passages.add(new Passage.Words(outcome)));
      if (wholeReferral) {
        passages.addAll(asSent(source.referral().orElseThrow()));
      } else {
        for (PaperSource.Line line : source.lines()) {
          passages.addAll(
              AnswerPassages.of(line.label(), snapshot.unsafe().withholdFrom(line.text())));
        }
      }
      passages.addAll(blanksOfUpload(source));
    }
    String variant = withdrawn ? "back" : "";
    if (!withdrawn
        && source
            .referral()
            .filter(referral -> wholeReferral || !referral.openedReview())
            .isPresent()) {
      variant = PackedPart.compiled(passages);
    }
    if (!withdrawn && hasWithheldAnswers(source)) {
      passages.add(new Passage.Words(WITHHELD));
      // The policy may hide further answers from some of these readers.
      variant = PackedPart.compiled(passages);
    }
    return snapshot.part(
        Long.toString(source.sequence())
            + Optional.ofNullable(snapshot.corrected().get(source.sequence()))
                .map(at -> "." + at)
                .orElse("")
            + (wholeReferral ? PackedPart.WHOLE : ""),
        title(source),
        (isReturn(source) && !source.undated() ? receipt(source) : "")
            + source.when()
            + (snapshot.corrected().containsKey(source.sequence()) ? ", since corrected" : ""),
        variant,
        passages);
  }

  /** Returns the entries that attached a form whose answers were read into a return. */
  private Set<Long> transcribedOriginals() {
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    return journal
        .active(ProgressEvent.StepDone.class)
        .filter(sent -> isThisReview(sent.review()))
        .filter(
            sent ->
                snapshot
                    .review()
                    .type()
                    .step(sent.step())
                    .filter(step -> !UploadedReturn.isFileOnly(sent, step))
                    .isPresent())
        .flatMap(sent -> UploadedReturn.of(sent, journal).stream())
        .map(ReturnEvent.ReturnUploaded::file)
        .collect(Collectors.toSet());
  }

  /** Says what an uploaded return left unanswered, or that it is all in its file. */
  private List<Passage> blanksOfUpload(PaperSource source) {
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    if (snapshot.view().redacted().contains(source.sequence())
        || !(journal.find(source.sequence()).map(KnownEntry::event).orElse(null)
            instanceof ProgressEvent.StepDone sent)
        || UploadedReturn.of(sent, journal).isEmpty()) {
      return List.of();
    }
    Step step = snapshot.review().type().step(source.step()).orElseThrow();
    return UploadedReturn.isFileOnly(sent, step)
        ? List.of(new Passage.Words("This return was sent as a file."))
        : UploadedReturn.unanswered(sent, step).stream()
            .<Passage>map(field -> new Passage.Answer(field.label(), UploadedReturn.NOT_ANSWERED))
            .toList();
  }

  /** Whether the agency has restricted any of a return's answers from this copy. */
  private boolean hasWithheldAnswers(PaperSource source) {
    return snapshot.view().redacted().contains(source.sequence())
        && !RestrictedContent.in(snapshot.view().history())
            .questionsIn(source.sequence())
            .isEmpty();
  }

  /** The step is named only if the review asks for several kinds of return. */
  private String receipt(PaperSource source) {
    long kinds = snapshot.review().type().steps().stream().filter(this::isReturn).count();
    return kinds > 1 ? source.stepName() + ", " : "Received ";
  }

  private String title(PaperSource source) {
    if (source.referral().isPresent()) {
      CaseReferral referral = source.referral().get();
      return referral.laterReview().isPresent()
          ? referral.title()
          : "The referral from " + referral.from();
    }
    String name = source.stepName();
    Optional<String> agency = source.agency().map(snapshot::agency);
    if (agency.isEmpty()) {
      return name
          + SubjectView.aboutNotice(
              source.sequence(), snapshot.view().assessment(), snapshot.view().family());
    }

    if (isNilReturn(source)) {
      return "Nil return from " + agency.get();
    }
    return isReturn(source) ? "Return from " + agency.get() : agency.get() + ": " + name;
  }

  private boolean isReturn(PaperSource source) {
    return snapshot.review().type().step(source.step()).filter(this::isReturn).isPresent();
  }

  private boolean isReturn(Step step) {
    return !step.questions().isEmpty() && snapshot.review().type().asksForReturn(step);
  }

  private boolean isNilReturn(PaperSource source) {
    return source.agency().isPresent()
        && snapshot.review().type().step(source.step()).orElse(null) instanceof Step.Obligation duty
        && source.outcome().filter(duty::isNilReturn).isPresent();
  }

  /** Returns the version of the file that was the newest when the pack was created. */
  private Optional<PackedPart> file(FileView newest) {
    return Stream.concat(Stream.of(newest), newest.earlier().stream())
        .filter(file -> !file.attached().isAfter(snapshot.made()))
        .findFirst()
        .filter(file -> file.state() == FileView.State.OPENS)
        .map(
            file ->
                snapshot.part(
                    file,
                    file.agency().map(id -> snapshot.agency(id) + ", attached ").orElse("Attached ")
                        + LondonTime.format(file.attached())));
  }
}
