package org.candour.wording;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewStanding;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AccessAsked;
import org.candour.journal.Happening.AccessEnded;
import org.candour.journal.Happening.AccessGiven;
import org.candour.journal.Happening.AccessRefused;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.journal.Happening.AgenciesNamed;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.AnswerAgreed;
import org.candour.journal.Happening.AttendanceCorrected;
import org.candour.journal.Happening.CaseOpened;
import org.candour.journal.Happening.CaseSetAside;
import org.candour.journal.Happening.ChallengeAnswered;
import org.candour.journal.Happening.ConflictDeclared;
import org.candour.journal.Happening.ConflictEnded;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.DayPlanned;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DeclarationsMade;
import org.candour.journal.Happening.DisagreementEscalated;
import org.candour.journal.Happening.DisagreementRaised;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.Extended;
import org.candour.journal.Happening.FactsRecorded;
import org.candour.journal.Happening.FileAttached;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.journal.Happening.HoldLifted;
import org.candour.journal.Happening.HoldPlaced;
import org.candour.journal.Happening.NoticeSent;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Happening.RetentionEnded;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.ScrutinyNoted;
import org.candour.journal.Happening.SittingCalledOff;
import org.candour.journal.Happening.SittingPlanned;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.Happening.TakesPart;
import org.candour.journal.Happening.TakesPartNoLonger;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.Sitting;
import org.candour.journal.StepOf;
import org.candour.pathway.Paper;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.quorum.vote.Ballot;
import org.candour.quorum.vote.Vote;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Describes each kind of event in a case's journal. */
final class CaseEntryKinds {
  private final Framework framework;
  private final Assessment assessment;

  /**
   * The framework version the entry was validated against, whose names are used; if empty, the
   * case's current version is used.
   */
  private final Optional<Framework> judged;

  private final Function<PersonId, String> people;
  private final Map<Class<?>, Function<Happening, EntryText>> kinds = new LinkedHashMap<>();

  CaseEntryKinds(
      Framework framework,
      Assessment assessment,
      Optional<Framework> judged,
      Function<PersonId, String> people) {
    this.framework = framework;
    this.assessment = assessment;
    this.judged = judged;
    this.people = people;
    on(CaseOpened.class, it -> EntryText.of("Case opened"));
    on(FactsRecorded.class, it -> EntryText.of("Facts recorded"));
    on(ReviewOpened.class, this::opened);
    on(AgenciesNamed.class, this::named);
    on(AgenciesAsked.class, this::asked);
    new ActionWords(framework, this::step).all().forEach(kinds::put);
    on(StepDone.class, this::done);
    on(
        NoticeSent.class,
        it ->
            EntryText.of(
                "Notice sent by mail: " + step(it.review(), it.step()),
                it.step(),
                List.of(
                    "To "
                        + Sentence.and(it.to().stream().map(people).sorted().toList())
                        + ". It counts as given once the mail has gone to all of them.")));
    on(SittingPlanned.class, this::planned);
    on(
        DayPlanned.class,
        it ->
            EntryText.of(
                "Day set for: " + step(it.review(), it.step()),
                it.step(),
                List.of(it.on().words() + ".")));
    on(DecisionMade.class, this::decided);
    on(EndorsementGiven.class, this::endorsed);
    on(
        Extended.class,
        it ->
            EntryText.of(
                "Date changed: " + step(it.review(), it.step()),
                it.step(),
                List.of("Now due by the end of " + Civil.words(it.until()) + ".")));
    on(
        DisagreementRaised.class,
        it ->
            EntryText.of(
                "No agreement: " + step(it.review(), it.step()), it.step(), sitting(it.sitting())));
    on(
        DisagreementEscalated.class,
        it ->
            EntryText.of(
                "Disagreement went up: " + step(it.review(), it.step()), it.step(), came(it)));
    on(
        DisagreementSettled.class,
        it ->
            EntryText.of(
                "Disagreement settled: " + choice(it.review(), it.step(), it.option()),
                it.step(),
                settled(it)));
    on(
        Agreed.class,
        it ->
            EntryText.of(
                "Agreed: " + agreed(it), it.step(), List.of("One member, for their part.")));
    on(
        RecordAnswered.class,
        it -> EntryText.of("Of the meeting in entry " + it.place() + ": " + said(it.answer())));
    on(
        SittingCalledOff.class,
        it ->
            EntryText.of(
                "Meeting not held for: " + step(it.review(), it.step()),
                FrameworkNames.body(framework, it.body()) + "."));
    on(
        CaseSetAside.class,
        it ->
            EntryText.of(
                "Opened by mistake",
                it.instead().map(other -> "The case is " + other + ".").stream()
                    .toArray(String[]::new)));
    on(
        GoesByVersion.class,
        it ->
            EntryText.of(
                "Goes by version " + it.version() + " of the policy from here on",
                "What was judged before stays judged by the earlier version."));
    on(
        TakesPart.class,
        it ->
            EntryText.of(
                (it.contact() ? "Contact of " : "Answers for ")
                    + FrameworkNames.agency(framework, it.agency())
                    + ": "
                    + person(it.person())));
    on(
        TakesPartNoLonger.class,
        it ->
            EntryText.of(
                "No longer answers for "
                    + FrameworkNames.agency(framework, it.agency())
                    + ": "
                    + person(it.person())));
    on(FileAttached.class, this::attached);
    on(ScrutinyNoted.class, it -> EntryText.of(noted(it.note())));
    on(
        ChallengeAnswered.class,
        it -> EntryText.of("Challenge in entry " + it.place() + " answered"));
    on(
        ConflictDeclared.class,
        it ->
            EntryText.of(
                "Conflict of interest declared: " + person(it.person()),
                "The case is closed to them."));
    on(
        ConflictEnded.class,
        it -> EntryText.of("Conflict of interest ended: " + person(it.person())));
    on(
        DeclarationsMade.class,
        it -> EntryText.of("Declared: " + person(it.person()), declared(it)));
    on(AccessAsked.class, it -> EntryText.of(person(it.person()) + " asked to open the case"));
    on(
        AccessGiven.class,
        it ->
            EntryText.of(
                person(it.person()) + " may open the case",
                "Up to and with " + Civil.words(it.until()) + "."));
    on(AccessRefused.class, it -> EntryText.of("Request refused: " + person(it.person())));
    on(
        AnswerAgreed.class,
        it ->
            EntryText.of(
                "Agreed: " + agreed(it) + upTo(it.until()), "One member, for their part."));
    on(
        AccessEnded.class,
        it -> EntryText.of("May no longer open the case: " + person(it.person())));
    on(
        Corrected.class,
        it -> EntryText.of("Entry " + it.place() + " corrected", corrects(it.field())));
    on(HoldPlaced.class, it -> EntryText.of("Put on hold", "Nothing of it can be erased."));
    on(HoldLifted.class, it -> EntryText.of("Hold lifted"));
    on(RetentionEnded.class, it -> EntryText.of("Erased as past its time"));
    on(ValuesErased.class, it -> EntryText.of("Personal answers erased", erased(it)));
    on(
        AttendanceCorrected.class,
        it ->
            EntryText.of(
                "Attendance corrected at the " + FrameworkNames.body(framework, it.body())));
  }

  private static String noted(ScrutinyNoted.Note kind) {
    return switch (kind) {
      case OBSERVATION -> "Scrutineer’s observation";
      case CHALLENGE -> "Scrutineer’s challenge";
      case FINDING -> "Scrutineer’s finding";
    };
  }

  private String agreed(Agreed it) {
    return it.act() == Agreed.Act.EXTEND
        ? "more time for “" + step(it.review(), it.step()) + "”" + upTo(it.until())
        : step(it.review(), it.step()) + ": " + choice(it.review(), it.step(), it.to());
  }

  private String agreed(AnswerAgreed it) {
    return switch (it.act()) {
      case GIVE -> person(it.person()) + " may open the case";
      case REFUSE -> "the request of " + person(it.person()) + " is refused";
      case END -> person(it.person()) + " may no longer open the case";
    };
  }

  private static String upTo(Optional<LocalDate> until) {
    return until.map(day -> ", until " + Civil.words(day)).orElse("");
  }

  private static String said(RecordAnswered.Answer answer) {
    return switch (answer) {
      case RIGHT -> "it is right";
      case CONFIRMED -> "confirmed";
      case NOT_THERE -> "“I was not there”";
      case VOTED_OTHERWISE -> "“I voted otherwise”";
    };
  }

  EntryText text(Happening what) {
    Function<Happening, EntryText> text = kinds.get(what.getClass());
    return text == null ? EntryText.of("Recorded") : text.apply(what);
  }

  private <H extends Happening> void on(Class<H> kind, Function<H, EntryText> text) {
    kinds.put(kind, what -> text.apply(kind.cast(what)));
  }

  private String person(PersonId person) {
    return people.apply(person);
  }

  /** Quotes the declarations from the framework, skipping any that it no longer has. */
  private String[] declared(DeclarationsMade it) {
    return it.declarations().stream()
        .sorted()
        .map(id -> framework.access().declarations().get(id))
        .filter(Objects::nonNull)
        .map(one -> "“" + one.name() + "”")
        .toArray(String[]::new);
  }

  private EntryText opened(ReviewOpened it) {
    return EntryText.of(
        "Referred: " + type(it), "By " + FrameworkNames.agency(framework, it.agency()) + ".");
  }

  /** Returns the name of the review type that was referred, whether or not it began. */
  private String type(ReviewOpened it) {
    return review(it.review())
        .map(ReviewStanding::type)
        .or(() -> Optional.ofNullable(framework.reviews().get(it.type())))
        .map(ReviewType::name)
        .orElse(it.type());
  }

  private EntryText attached(FileAttached it) {
    String where =
        it.of().map(of -> ": " + called(of)).orElse("")
            + it.agency().map(a -> ", " + FrameworkNames.agency(framework, a)).orElse("");
    return EntryText.of(
        (it.file().replaces().isPresent() ? "New version of a file" : "File attached") + where,
        it.file().replaces().map(place -> "It replaces the one in entry " + place + ".").stream()
            .toArray(String[]::new));
  }

  private String called(StepOf of) {
    if (assessment.plan().action(of.step(), of.review()).isPresent()) {
      return "action " + ActionWords.number(of.step());
    }
    return of.step().equals(Paper.REFERRAL) ? "the referral" : step(of.review(), of.step());
  }

  private EntryText named(AgenciesNamed it) {
    return EntryText.of("Agencies asked for what they hold", names(it.agencies()) + ".");
  }

  private EntryText asked(AgenciesAsked it) {
    return EntryText.of(
        (it.again() ? "Reminded: " : "Asked for: ") + step(it.review(), it.step()),
        names(it.agencies())
            + it.by().map(day -> " have until the end of " + Civil.words(day)).orElse("")
            + ".");
  }

  private String names(Set<String> agencies) {
    return agencies.stream()
        .map(a -> FrameworkNames.agency(framework, a))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private EntryText done(StepDone it) {
    List<String> says = new ArrayList<>();
    it.agency()
        .ifPresent(
            a ->
                says.add(
                    FrameworkNames.agency(framework, a)
                        + it.answer().map(x -> ": " + choice(it.review(), it.step(), x)).orElse("")
                        + "."));
    if (it.agency().isEmpty()) {
      it.answer().ifPresent(x -> says.add(choice(it.review(), it.step(), x) + "."));
    }
    it.writtenBy()
        .ifPresent(
            writer ->
                says.add(
                    people.apply(writer) + " wrote it. Whoever sent it agreed for the agency."));
    it.notice()
        .ifPresent(
            place ->
                says.add(
                    "The notice of entry " + place + " went by mail to everybody it goes to."));
    return EntryText.of(step(it.review(), it.step()), it.step(), says);
  }

  private EntryText planned(SittingPlanned it) {
    return EntryText.of(
        "Meeting set for: " + step(it.review(), it.step()),
        FrameworkNames.body(framework, it.body()) + ", " + it.on().words() + ".");
  }

  private EntryText decided(DecisionMade it) {
    return EntryText.of(
        "Decided: " + choice(it.review(), it.step(), it.option()),
        it.step(),
        adopting(sitting(it.sitting()), it.adopts()));
  }

  private List<String> settled(DisagreementSettled it) {
    return adopting(sitting(it.sitting()), it.adopts());
  }

  private static List<String> adopting(List<String> says, Optional<Long> adopts) {
    return Stream.concat(
            says.stream(), adopts.stream().map(p -> "Adopts the report in entry " + p + "."))
        .toList();
  }

  /**
   * Describes the new level's owner, if that can be determined now, and the meeting that escalated
   * it.
   */
  private List<String> came(DisagreementEscalated it) {
    return Stream.concat(cameTo(it).stream(), sitting(it.sitting()).stream()).toList();
  }

  private Optional<String> cameTo(DisagreementEscalated it) {
    return theStep(it.review(), it.step())
        .filter(Step.Decision.class::isInstance)
        .flatMap(s -> ((Step.Decision) s).ladder())
        .map(framework.ladders()::get)
        .flatMap(ladder -> ladder.from(it.rung(), assessment.facts()))
        .flatMap(rung -> rung.owner())
        .map(who -> "It came to " + who.name() + ".");
  }

  private EntryText endorsed(EndorsementGiven it) {
    return EntryText.of(
        step(it.review(), it.step()) + ": " + choice(it.review(), it.step(), it.outcome()),
        it.step(),
        List.of());
  }

  private List<String> sitting(Optional<Sitting> sitting) {
    return sitting.stream().flatMap(this::sitting).toList();
  }

  private Stream<String> sitting(Sitting it) {
    List<String> here =
        it.present().stream()
            .filter(a -> a.as().seated())
            .map(a -> a.shownAs())
            .distinct()
            .toList();
    String present =
        FrameworkNames.body(framework, it.body())
            + (here.isEmpty() ? "." : ", with " + String.join("; ", here) + ".");
    String aside =
        it.withdrawn() == 0 ? "" : it.withdrawn() + " stood aside because of an interest.";
    return Stream.of(present, votes(it), aside).filter(s -> !s.isEmpty());
  }

  private static String votes(Sitting it) {
    return it.votes().isEmpty() ? "" : counted(it.votes()) + ".";
  }

  /** Summarises the votes. */
  static String counted(List<Vote> votes) {
    long aye = votes.stream().filter(v -> v.ballot() == Ballot.AYE).count();
    long no = votes.stream().filter(v -> v.ballot() == Ballot.NO).count();
    return aye + " for, " + no + " against, " + (votes.size() - aye - no) + " abstained";
  }

  private String[] erased(ValuesErased it) {
    return it.erased().stream()
        .map(e -> erased(e.field()) + ", in entry " + e.place() + ".")
        .toArray(String[]::new);
  }

  /**
   * Labels an erased field. The reason field keeps its built-in label, even if the framework has a
   * question with that id.
   */
  private String erased(String field) {
    return field.equals(Happening.OfRecord.REASON)
        ? FrameworkNames.own(field)
        : FrameworkNames.field(framework, field);
  }

  private String corrects(String field) {
    return switch (field) {
      case Corrected.HAPPENED -> "When it happened was wrong.";
      case Corrected.WITHDRAWN -> "It never happened and is withdrawn.";
      default -> "Corrected: " + FrameworkNames.field(framework, field) + ".";
    };
  }

  private Optional<ReviewStanding> review(String id) {
    return assessment.review(id);
  }

  private Optional<Step> theStep(String review, String step) {
    Optional<ReviewType> type = review(review).map(ReviewStanding::type);
    return type.flatMap(its -> judged.flatMap(f -> f.pathway(its.id())))
        .flatMap(its -> its.step(step))
        .or(() -> type.flatMap(its -> its.step(step)));
  }

  String step(String review, String step) {
    return theStep(review, step).map(Step::name).orElse(step);
  }

  /** Returns the label of an option, outcome or answer. */
  String choice(String review, String step, String id) {
    return theStep(review, step).flatMap(s -> label(s, id)).orElse(id);
  }

  private static Optional<String> label(Step step, String id) {
    if (step instanceof Step.Decision decision) {
      return decision.option(id).map(o -> o.label());
    }
    if (step instanceof Step.Endorsement endorsement) {
      return endorsement.outcome(id).map(o -> o.label());
    }
    return ((Step.Obligation) step)
        .answers().stream().filter(o -> o.id().equals(id)).map(o -> o.label()).findFirst();
  }
}
