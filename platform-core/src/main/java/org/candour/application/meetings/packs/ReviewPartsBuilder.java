package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.family.Genogram;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.returns.AnswerPassages;
import org.candour.document.write.pdf.FittedTables;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.files.PackChoices;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.proof.ByteString;

/**
 * Builds the parts of a pack for one review: the referrals, the returns in alphabetical order,
 * other answers, the genogram, the chronology and the files.
 *
 * @param files the case's files that the reader may see
 * @param discussed the documents that the meeting signs off or receives, which come first
 */
record ReviewPartsBuilder(
    PackReviewSnapshot snapshot, List<FileView> files, List<ReviewDocument> discussed) {
  private static final String WITHHELD =
      "Part of this return is withheld, because the agency has restricted it.";

  /**
   * Returns all the parts.
   *
   * @param genogram the family as it was known when the pack was created
   */
  List<PackedPart> all(Optional<Genogram> genogram) {
    List<PackedPart> parts = new ArrayList<>();
    answered(Paper.REFERRAL, snapshot.review().type().referral().rule()).forEach(parts::add);
    genogram.map(this::genogram).ifPresent(parts::add);
    snapshot.review().type().steps().stream()
        .filter(step -> !isBlind(step.id()))
        .flatMap(
            step ->
                answered(step.id(), step.rule())
                    .map(
                        part ->
                            sendsPack(step) || isNeedlessNotice(step)
                                ? part.usedAs(PackedPart.Use.LEFT_OUT)
                                : part))
        .forEach(parts::add);
    new ProposalsPart(snapshot).part().ifPresent(parts::add);
    parts.addAll(new FamilyViewParts(snapshot).all());
    parts.addAll(new ProceedingsParts(snapshot).all());
    parts.addAll(new ReplyParts(snapshot).all());
    new MergedChronology(snapshot).all().forEach(parts::add);
    Set<Long> transcribed = transcribedOriginals();
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    PackChoices choices = new PackChoices(journal);
    files.stream()
        .filter(
            file ->
                file.of()
                    .filter(
                        key -> !key.step().equals(Paper.REFERRAL) && !isThisReview(key.review()))
                    .isEmpty())
        .flatMap(file -> file(file).stream())
        .filter(part -> !choices.leavesOut(part.file().orElseThrow().sequence()))
        .map(part -> part.with(new FileOwners(journal).of(part.file().orElseThrow())))
        .map(
            part ->
                transcribed.contains(part.file().orElseThrow().sequence())
                    ? part.usedAs(PackedPart.Use.LINKED)
                    : part)
        .forEach(parts::add);
    parts.sort(
        Comparator.comparing((PackedPart part) -> !isDiscussed(part))
            .thenComparing(PackedPart::kind)
            .thenComparing(
                part -> part.kind() == PackedPart.Kind.RETURN ? agencyOf(part) : "",
                NameComparator.UK));
    ReviewDocument.of(snapshot.review().type()).forEach(document -> addComments(parts, document));
    return parts;
  }

  /** Puts the rejected and unanswered comments after their document, or last if it is missing. */
  private void addComments(List<PackedPart> parts, ReviewDocument document) {
    List<PackedPart> comments = new RejectedCommentParts(snapshot).of(document);
    if (!comments.isEmpty()) {
      int position =
          IntStream.range(0, parts.size())
              .filter(index -> isFileOf(parts.get(index), document))
              .map(index -> index + 1)
              .max()
              .orElse(parts.size());
      parts.addAll(position, comments);
    }
  }

  private boolean isDiscussed(PackedPart part) {
    return discussed.stream().anyMatch(document -> isFileOf(part, document));
  }

  private boolean isFileOf(PackedPart part, ReviewDocument document) {
    return part.file()
                .flatMap(file -> Journal.of(snapshot.view().history()).find(file.sequence()))
                .map(KnownEntry::event)
                .orElse(null)
            instanceof FileEvent.FileAttached attached
        && attached.document().filter(of -> of.id().equals(document.id())).isPresent();
  }

  /** A meeting about a document does not need the records of who was told what before it. */
  private boolean isNeedlessNotice(Step step) {
    return step instanceof Step.Obligation duty
        && !duty.recipients().isEmpty()
        && !(duty.owner() instanceof Owner.ByAgency)
        && !discussed.isEmpty()
        && !isMatter()
        && discussed.stream()
            .noneMatch(document -> document.type().precedes(document.step().id(), duty.id()))
        && duty.questions().stream().noneMatch(PathwayQuestion::isDocument);
  }

  private static String agencyOf(PackedPart part) {
    return part.passages().get(0) instanceof Passage.Labelled rows ? rows.heading() : part.title();
  }

  /** Readers may see different details of the family, so the picture is its own variant. */
  private PackedPart genogram(Genogram genogram) {
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Picture(genogram.drawing())));
    List<String> notes = new ArrayList<>();
    notes.add(
        "Ages are as at "
            + LondonTime.format(snapshot.subjects().dayOfAges(LondonTime.dayOf(snapshot.made())))
            + ".");
    genogram
        .omissions()
        .forEach(
            omission ->
                notes.add(omission.member().displayName() + " is not shown. " + omission.reason()));
    passages.add(new Passage.Note(String.join(" ", notes)));
    return snapshot
        .part(
            "genogram",
            "Genogram",
            "",
            ByteString.utf8(passages.toString()).sha256().hex(),
            passages)
        .as(PackedPart.Kind.GENOGRAM);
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
    return source.referral().isEmpty() || isMatter()
        ? Stream.of(answered(source, false))
        : Stream.of(
            answered(source, true), answered(source, false).usedAs(PackedPart.Use.LEFT_OUT));
  }

  private List<Passage> passages(PaperSource source, boolean wholeReferral, boolean printed) {
    boolean withdrawn = snapshot.takenBack().contains(source.sequence());
    List<Passage> passages = new ArrayList<>();
    List<Row> rows = new ArrayList<>();
    if (withdrawn) {
      rows.add(remark("This was withdrawn after the pack was created."));
    } else if (wholeReferral) {
      source.outcome().map(Passage.Note::new).ifPresent(passages::add);
      passages.addAll(
          new ReferralPassages(snapshot.subjects().meanings(), snapshot.unsafe())
              .of(source.referral().orElseThrow()));
    } else {
      rows.addAll(answers(source, printed));
    }
    if (!withdrawn && hasWithheldAnswers(source)) {
      rows.add(remark(WITHHELD));
    }
    if (!rows.isEmpty()) {
      passages.add(
          kind(source) == PackedPart.Kind.REFERRAL
              ? new Passage.Labelled(rows)
              : new Passage.Labelled(
                  heading(source), LondonTime.shorten(day(source)) + since(source), rows));
    }
    return passages;
  }

  private String since(PaperSource source) {
    return snapshot.corrected().containsKey(source.sequence()) ? ", since corrected" : "";
  }

  private PackedPart answered(PaperSource source, boolean wholeReferral) {
    boolean withdrawn = snapshot.takenBack().contains(source.sequence());
    boolean corrected = snapshot.corrected().containsKey(source.sequence());
    boolean withheld = !withdrawn && hasWithheldAnswers(source);
    List<Passage> passages = passages(source, wholeReferral, true);
    // The policy may hide further answers from some readers of a return that is partly withheld.
    boolean compiled =
        withheld
            || source
                .referral()
                .filter(referral -> wholeReferral || !referral.openedReview())
                .isPresent();
    PackedPart part =
        snapshot
            .part(
                source.sequence()
                    + (corrected ? "." + snapshot.corrected().get(source.sequence()) : "")
                    + (wholeReferral ? PackedPart.WHOLE : ""),
                title(source),
                from(source) + since(source),
                withdrawn ? PackedPart.WITHDRAWN : compiled ? PackedPart.compiled(passages) : "",
                passages)
            .as(kind(source))
            .with(withdrawn || source.referral().isPresent() ? OnlineDetails.NONE : online(source));
    return isNilReturn(source) && source.lines().isEmpty() && !withheld
        ? part.usedAs(PackedPart.Use.MENTIONED)
        : part;
  }

  /** Only a return that is all in its file refers to a printed page. */
  private OnlineDetails online(PaperSource source) {
    boolean differs = !blanksOfUpload(source, true).equals(blanksOfUpload(source, false));
    return OnlineDetails.ofEntry(
        source.sequence(), differs ? passages(source, false, false) : List.of());
  }

  private PackedPart.Kind kind(PaperSource source) {
    if (source.referral().isPresent()) {
      return PackedPart.Kind.REFERRAL;
    }
    return source.agency().isPresent() && (isReturn(source) || isNilReturn(source))
        ? PackedPart.Kind.RETURN
        : PackedPart.Kind.RECORD;
  }

  private List<Row> answers(PaperSource source, boolean printed) {
    List<Row> rows = new ArrayList<>();
    for (PaperSource.Line line : source.lines()) {
      // The events themselves are in the merged chronology.
      if (line.entries().isEmpty() || source.referral().isPresent()) {
        rows.add(
            new Row(
                line.label(),
                false,
                "",
                FittedTables.in(AnswerPassages.of(snapshot.unsafe().withholdFrom(line.text())))));
      }
    }
    rows.addAll(blanksOfUpload(source, printed));
    if (rows.isEmpty() && !source.lines().isEmpty()) {
      rows.add(remark("Its events are in the chronology."));
    }
    source
        .outcome()
        .filter(
            outcome ->
                (rows.isEmpty() && !hasWithheldAnswers(source))
                    || !goesWithoutSaying(source, outcome))
        .map(
            outcome ->
                isSoInPack(source, AgencyReturn::hasFoundInformation)
                    ? AgencyReturn.FOUND_LATER
                    : outcome)
        .ifPresent(
            outcome ->
                rows.add(
                    0,
                    Row.asked(
                        kind(source) == PackedPart.Kind.RETURN ? "Reply" : "Outcome",
                        new Passage.Words(outcome))));
    return rows;
  }

  /** A return's answers show that the agency chose the first reply, which is to send them. */
  private boolean goesWithoutSaying(PaperSource source, String outcome) {
    return isReturn(source)
        && snapshot.review().type().step(source.step()).orElse(null) instanceof Step.Obligation duty
        && duty.answers().stream().limit(1).anyMatch(first -> first.label().equals(outcome));
  }

  private static Row remark(String text) {
    return Row.asked("", new Passage.Words(text));
  }

  private static String day(PaperSource source) {
    return source.undated() ? source.when() : LondonTime.format(source.happened().day());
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
  private List<Row> blanksOfUpload(PaperSource source, boolean printed) {
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    if (snapshot.view().redacted().contains(source.sequence())
        || !(journal.find(source.sequence()).map(KnownEntry::event).orElse(null)
            instanceof ProgressEvent.StepDone sent)
        || UploadedReturn.of(sent, journal).isEmpty()) {
      return List.of();
    }
    Step step = snapshot.review().type().step(source.step()).orElseThrow();
    return UploadedReturn.isFileOnly(sent, step)
        ? List.of(remark(sentAsFile(UploadedReturn.of(sent, journal).orElseThrow(), printed)))
        : UploadedReturn.unanswered(sent, step).stream()
            .map(field -> Row.asked(field.label(), new Passage.Words(UploadedReturn.NOT_ANSWERED)))
            .toList();
  }

  /** Names the file only if this copy has it. */
  private String sentAsFile(ReturnEvent.ReturnUploaded upload, boolean printed) {
    return files.stream()
        .flatMap(file -> file(file).stream())
        .filter(part -> part.file().orElseThrow().sequence() == upload.file())
        .findFirst()
        .map(
            part ->
                "This return was sent as the file “"
                    + part.title()
                    + "”."
                    + (printed ? " Page 1 says where to find it." : ""))
        .orElse("This return was sent as a file.");
  }

  /** Whether the agency has restricted any of a return's answers from this copy. */
  private boolean hasWithheldAnswers(PaperSource source) {
    return snapshot.view().redacted().contains(source.sequence())
        && !RestrictedContent.in(snapshot.view().history())
            .questionsIn(source.sequence())
            .isEmpty();
  }

  private String from(PaperSource source) {
    if (source.referral().isPresent()) {
      String sender = source.referral().get().from();
      return isMatter()
          ? (source.undated() ? "" : "Started on " + day(source))
          : "From " + sender + (source.undated() ? "" : ", received on " + day(source));
    }
    return (isReturn(source) && !source.undated() ? "Received " : "") + day(source);
  }

  /** A return's step is named only if the pack has several kinds. */
  private String heading(PaperSource source) {
    if (kind(source) != PackedPart.Kind.RETURN) {
      return title(source);
    }
    long kinds =
        Journal.of(snapshot.view().history())
            .asOf(snapshot.made())
            .active(ProgressEvent.StepDone.class)
            .filter(done -> isThisReview(done.review()) && done.agency().isPresent())
            .map(ProgressEvent.StepDone::step)
            .distinct()
            .filter(step -> snapshot.review().type().step(step).filter(this::isReturn).isPresent())
            .count();
    return snapshot.agency(source.agency().orElseThrow())
        + (kinds > 1 ? ": " + source.stepName() : "");
  }

  private boolean isMatter() {
    return snapshot.view().assessment().matter().isPresent();
  }

  private String title(PaperSource source) {
    if (source.referral().isPresent()) {
      CaseReferral referral = source.referral().get();
      if (isMatter()) {
        return snapshot.review().type().name();
      }
      return referral.laterReview().isPresent()
          ? referral.title()
          : "Referral from " + referral.from();
    }
    String name = source.stepName();
    Optional<String> agency = source.agency().map(snapshot::agency);
    if (agency.isEmpty()) {
      return name
          + SubjectView.aboutNotice(
              source.sequence(), snapshot.view().assessment(), snapshot.view().family());
    }

    if (isNilReturn(source)) {
      if (isSoInPack(source, AgencyReturn::hasFoundInformation)) {
        return "Earlier nil return from " + agency.get();
      }
      return (isSoInPack(source, AgencyReturn::isUnconfirmed)
              ? "Unconfirmed nil return from "
              : "Nil return from ")
          + agency.get();
    }
    return isReturn(source) ? "Return from " + agency.get() : agency.get() + ": " + name;
  }

  private boolean isReturn(PaperSource source) {
    return snapshot.review().type().step(source.step()).filter(this::isReturn).isPresent();
  }

  private boolean isReturn(Step step) {
    return !step.questions().isEmpty() && snapshot.review().type().asksForReturn(step);
  }

  /** Tests a return against the entries that there were when the pack was created. */
  private boolean isSoInPack(PaperSource source, BiPredicate<AgencyReturn, Journal> test) {
    Journal journal = Journal.of(snapshot.view().history()).asOf(snapshot.made());
    return snapshot
        .review()
        .step(source.step())
        .flatMap(
            step ->
                source.agency().map(agency -> new AgencyReturn(snapshot.review(), step, agency)))
        .filter(sent -> test.test(sent, journal))
        .isPresent();
  }

  private boolean isNilReturn(PaperSource source) {
    return source.agency().isPresent()
        && snapshot.review().type().step(source.step()).orElse(null) instanceof Step.Obligation duty
        && source.outcome().filter(duty::isNilReturn).isPresent();
  }

  /** Returns the version of the file that was the newest when the pack was created. */
  private Optional<PackedPart> file(FileView newest) {
    return newest
        .versionAt(snapshot.made())
        .filter(file -> file.state() == FileView.State.OPENS)
        .map(
            file ->
                snapshot.part(
                    file,
                    file.agency()
                            .map(id -> "From " + snapshot.agency(id) + ", attached on ")
                            .orElse("Attached on ")
                        + LondonTime.format(LondonTime.dayOf(file.attached()))));
  }
}
