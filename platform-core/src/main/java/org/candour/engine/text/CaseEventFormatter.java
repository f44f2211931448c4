package org.candour.engine.text;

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
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent.AccessAsked;
import org.candour.domain.journal.AccessEvent.AccessEnded;
import org.candour.domain.journal.AccessEvent.AccessGiven;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AnswerAgreed;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AccessEvent.TakesPart;
import org.candour.domain.journal.AccessEvent.TakesPartNoLonger;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.CaseMigrationEvent.GoesByVersion;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.RecordAnswered;
import org.candour.domain.journal.DecisionEvent.Agreed;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DayPlanned;
import org.candour.domain.journal.ProgressEvent.Extended;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.SittingCalledOff;
import org.candour.domain.journal.ProgressEvent.SittingPlanned;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.RetentionEvent.HoldLifted;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.CaseSetAside;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;

/** Describes each kind of event in a case's journal. */
final class CaseEventFormatter {
  private final Framework framework;
  private final Assessment assessment;

  /**
   * The framework version the entry was validated against, whose names are used; if empty, the
   * case's current version is used.
   */
  private final Optional<Framework> entryFramework;

  private final Function<PersonId, String> people;
  private final Map<Class<?>, Function<JournalEvent, EntryText>> kinds = new LinkedHashMap<>();

  CaseEventFormatter(
      Framework framework,
      Assessment assessment,
      Optional<Framework> entryFramework,
      Function<PersonId, String> people) {
    this.framework = framework;
    this.assessment = assessment;
    this.entryFramework = entryFramework;
    this.people = people;
    register(CaseOpened.class, caseOpened -> EntryText.of("Case opened"));
    register(FactsRecorded.class, factsRecorded -> EntryText.of("Facts recorded"));
    register(ReviewOpened.class, this::opened);
    register(AgenciesNamed.class, this::named);
    register(AgenciesAsked.class, this::asked);
    new ActionEntryFormatter(framework, this::step).formatters().forEach(kinds::put);
    register(StepDone.class, this::done);
    register(
        NoticeSent.class,
        noticeSent ->
            EntryText.of(
                "Notice sent by mail: " + step(noticeSent.review(), noticeSent.step()),
                noticeSent.step(),
                List.of(
                    "To "
                        + Sentence.and(noticeSent.to().stream().map(people).sorted().toList())
                        + ". It counts as given once the mail has gone to all of them.")));
    register(SittingPlanned.class, this::planned);
    register(
        DayPlanned.class,
        dayPlanned ->
            EntryText.of(
                "Day set for: " + step(dayPlanned.review(), dayPlanned.step()),
                dayPlanned.step(),
                List.of(dayPlanned.on().words() + ".")));
    register(DecisionMade.class, this::decided);
    register(EndorsementGiven.class, this::endorsed);
    register(
        Extended.class,
        extended ->
            EntryText.of(
                "Date changed: " + step(extended.review(), extended.step()),
                extended.step(),
                List.of("Now due by the end of " + LondonTime.format(extended.until()) + ".")));
    register(
        DisagreementRaised.class,
        disagreementRaised ->
            EntryText.of(
                "No agreement: " + step(disagreementRaised.review(), disagreementRaised.step()),
                disagreementRaised.step(),
                sitting(disagreementRaised.sitting())));
    register(
        DisagreementEscalated.class,
        disagreementEscalated ->
            EntryText.of(
                "Disagreement went up: "
                    + step(disagreementEscalated.review(), disagreementEscalated.step()),
                disagreementEscalated.step(),
                escalationDetails(disagreementEscalated)));
    register(
        DisagreementSettled.class,
        disagreementSettled ->
            EntryText.of(
                "Disagreement settled: "
                    + choice(
                        disagreementSettled.review(),
                        disagreementSettled.step(),
                        disagreementSettled.option()),
                disagreementSettled.step(),
                settled(disagreementSettled)));
    register(
        Agreed.class,
        agreed ->
            EntryText.of(
                "Agreed: " + agreed(agreed),
                agreed.step(),
                List.of("One member, for their part.")));
    register(
        RecordAnswered.class,
        recordAnswered ->
            EntryText.of(
                "Of the meeting in entry "
                    + recordAnswered.place()
                    + ": "
                    + responseText(recordAnswered.answer())));
    register(
        SittingCalledOff.class,
        sittingCalledOff ->
            EntryText.of(
                "Meeting not held for: " + step(sittingCalledOff.review(), sittingCalledOff.step()),
                FrameworkNames.body(framework, sittingCalledOff.body()) + "."));
    register(
        CaseSetAside.class,
        caseSetAside ->
            EntryText.of(
                "Opened by mistake",
                caseSetAside.instead().map(other -> "The case is " + other + ".").stream()
                    .toArray(String[]::new)));
    register(
        GoesByVersion.class,
        version ->
            EntryText.of(
                "Goes by version " + version.version() + " of the policy from here on",
                "What was judged before stays judged by the earlier version."));
    register(
        TakesPart.class,
        takesPart ->
            EntryText.of(
                (takesPart.contact() ? "Contact of " : "Answers for ")
                    + FrameworkNames.agency(framework, takesPart.agency())
                    + ": "
                    + person(takesPart.person())));
    register(
        TakesPartNoLonger.class,
        takesPartNoLonger ->
            EntryText.of(
                "No longer answers for "
                    + FrameworkNames.agency(framework, takesPartNoLonger.agency())
                    + ": "
                    + person(takesPartNoLonger.person())));
    register(FileAttached.class, this::attached);
    register(ScrutinyNoted.class, scrutinyNoted -> EntryText.of(noteTitle(scrutinyNoted.note())));
    register(
        ChallengeAnswered.class,
        challengeAnswered ->
            EntryText.of("Challenge in entry " + challengeAnswered.place() + " answered"));
    register(
        ConflictDeclared.class,
        conflictDeclared ->
            EntryText.of(
                "Conflict of interest declared: " + person(conflictDeclared.person()),
                "The case is closed to them."));
    register(
        ConflictEnded.class,
        conflictEnded ->
            EntryText.of("Conflict of interest ended: " + person(conflictEnded.person())));
    register(
        DeclarationsMade.class,
        declarationsMade ->
            EntryText.of(
                "Declared: " + person(declarationsMade.person()), declared(declarationsMade)));
    register(
        AccessAsked.class,
        accessAsked -> EntryText.of(person(accessAsked.person()) + " asked to open the case"));
    register(
        AccessGiven.class,
        accessGiven ->
            EntryText.of(
                person(accessGiven.person()) + " may open the case",
                "Up to and with " + LondonTime.format(accessGiven.until()) + "."));
    register(
        AccessRefused.class,
        accessRefused -> EntryText.of("Request refused: " + person(accessRefused.person())));
    register(
        AnswerAgreed.class,
        answerAgreed ->
            EntryText.of(
                "Agreed: " + agreed(answerAgreed) + upTo(answerAgreed.until()),
                "One member, for their part."));
    register(
        AccessEnded.class,
        accessEnded ->
            EntryText.of("May no longer open the case: " + person(accessEnded.person())));
    register(
        Corrected.class,
        corrected ->
            EntryText.of("Entry " + corrected.place() + " corrected", corrects(corrected.field())));
    register(
        HoldPlaced.class,
        holdPlaced -> EntryText.of("Put on hold", "Nothing of it can be erased."));
    register(HoldLifted.class, holdLifted -> EntryText.of("Hold lifted"));
    register(RetentionEnded.class, retentionEnded -> EntryText.of("Erased as past its time"));
    register(
        ValuesErased.class,
        valuesErased -> EntryText.of("Personal answers erased", erased(valuesErased)));
    register(
        AttendanceCorrected.class,
        attendanceCorrected ->
            EntryText.of(
                "Attendance corrected at the "
                    + FrameworkNames.body(framework, attendanceCorrected.body())));
  }

  private static String noteTitle(ScrutinyNoted.Note kind) {
    return switch (kind) {
      case OBSERVATION -> "Scrutineer’s observation";
      case CHALLENGE -> "Scrutineer’s challenge";
      case FINDING -> "Scrutineer’s finding";
    };
  }

  private String agreed(Agreed agreed) {
    return agreed.act() == Agreed.Act.EXTEND
        ? "more time for “" + step(agreed.review(), agreed.step()) + "”" + upTo(agreed.until())
        : step(agreed.review(), agreed.step())
            + ": "
            + choice(agreed.review(), agreed.step(), agreed.to());
  }

  private String agreed(AnswerAgreed answerAgreed) {
    return switch (answerAgreed.act()) {
      case GIVE -> person(answerAgreed.person()) + " may open the case";
      case REFUSE -> "the request of " + person(answerAgreed.person()) + " is refused";
      case END -> person(answerAgreed.person()) + " may no longer open the case";
    };
  }

  private static String upTo(Optional<LocalDate> until) {
    return until.map(day -> ", until " + LondonTime.format(day)).orElse("");
  }

  private static String responseText(RecordAnswered.Answer answer) {
    return switch (answer) {
      case RIGHT -> "it is right";
      case CONFIRMED -> "confirmed";
      case NOT_THERE -> "“I was not there”";
      case VOTED_OTHERWISE -> "“I voted otherwise”";
    };
  }

  EntryText text(JournalEvent event) {
    Function<JournalEvent, EntryText> text = kinds.get(event.getClass());
    return text == null ? EntryText.of("Recorded") : text.apply(event);
  }

  private <H extends JournalEvent> void register(Class<H> kind, Function<H, EntryText> text) {
    kinds.put(kind, event -> text.apply(kind.cast(event)));
  }

  private String person(PersonId person) {
    return people.apply(person);
  }

  /** Quotes the declarations from the framework, skipping any that it no longer has. */
  private String[] declared(DeclarationsMade declarationsMade) {
    return declarationsMade.declarations().stream()
        .sorted()
        .map(id -> framework.access().declarations().get(id))
        .filter(Objects::nonNull)
        .map(declaration -> "“" + declaration.name() + "”")
        .toArray(String[]::new);
  }

  private EntryText opened(ReviewOpened reviewOpened) {
    return EntryText.of(
        "Referred: " + type(reviewOpened),
        "By " + FrameworkNames.agency(framework, reviewOpened.agency()) + ".");
  }

  /** Returns the name of the review type that was referred, whether or not it began. */
  private String type(ReviewOpened reviewOpened) {
    return review(reviewOpened.review())
        .map(ReviewStatus::type)
        .or(() -> Optional.ofNullable(framework.reviews().get(reviewOpened.type())))
        .map(ReviewType::name)
        .orElse(reviewOpened.type());
  }

  private EntryText attached(FileAttached fileAttached) {
    String where =
        fileAttached.of().map(of -> ": " + targetName(of)).orElse("")
            + fileAttached.agency().map(a -> ", " + FrameworkNames.agency(framework, a)).orElse("");
    return EntryText.of(
        (fileAttached.file().replaces().isPresent() ? "New version of a file" : "File attached")
            + where,
        fileAttached
            .file()
            .replaces()
            .map(place -> "It replaces the one in entry " + place + ".")
            .stream()
            .toArray(String[]::new));
  }

  private String targetName(ReviewStepKey of) {
    if (assessment.plan().action(of.step(), of.review()).isPresent()) {
      return "action " + ActionEntryFormatter.number(of.step());
    }
    return of.step().equals(Paper.REFERRAL) ? "the referral" : step(of.review(), of.step());
  }

  private EntryText named(AgenciesNamed agenciesNamed) {
    return EntryText.of("Agencies asked for what they hold", names(agenciesNamed.agencies()) + ".");
  }

  private EntryText asked(AgenciesAsked agenciesAsked) {
    return EntryText.of(
        (agenciesAsked.again() ? "Reminded: " : "Asked for: ")
            + step(agenciesAsked.review(), agenciesAsked.step()),
        names(agenciesAsked.agencies())
            + agenciesAsked
                .by()
                .map(day -> " have until the end of " + LondonTime.format(day))
                .orElse("")
            + ".");
  }

  private String names(Set<String> agencies) {
    return agencies.stream()
        .map(a -> FrameworkNames.agency(framework, a))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private EntryText done(StepDone stepDone) {
    List<String> says = new ArrayList<>();
    stepDone
        .agency()
        .ifPresent(
            a ->
                says.add(
                    FrameworkNames.agency(framework, a)
                        + stepDone
                            .answer()
                            .map(x -> ": " + choice(stepDone.review(), stepDone.step(), x))
                            .orElse("")
                        + "."));
    if (stepDone.agency().isEmpty()) {
      stepDone
          .answer()
          .ifPresent(x -> says.add(choice(stepDone.review(), stepDone.step(), x) + "."));
    }
    stepDone
        .writtenBy()
        .ifPresent(
            writer ->
                says.add(
                    people.apply(writer) + " wrote it. Whoever sent it agreed for the agency."));
    stepDone
        .notice()
        .ifPresent(
            place ->
                says.add(
                    "The notice of entry " + place + " went by mail to everybody it goes to."));
    return EntryText.of(step(stepDone.review(), stepDone.step()), stepDone.step(), says);
  }

  private EntryText planned(SittingPlanned sittingPlanned) {
    return EntryText.of(
        "Meeting set for: " + step(sittingPlanned.review(), sittingPlanned.step()),
        FrameworkNames.body(framework, sittingPlanned.body())
            + ", "
            + sittingPlanned.on().words()
            + ".");
  }

  private EntryText decided(DecisionMade decisionMade) {
    return EntryText.of(
        "Decided: " + choice(decisionMade.review(), decisionMade.step(), decisionMade.option()),
        decisionMade.step(),
        adopting(sitting(decisionMade.sitting()), decisionMade.adopts()));
  }

  private List<String> settled(DisagreementSettled disagreementSettled) {
    return adopting(sitting(disagreementSettled.sitting()), disagreementSettled.adopts());
  }

  private static List<String> adopting(List<String> says, Optional<Long> adopts) {
    return Stream.concat(
            says.stream(),
            adopts.stream()
                .map(sequenceNumber -> "Adopts the report in entry " + sequenceNumber + "."))
        .toList();
  }

  /**
   * Describes the new level's owner, if that can be determined now, and the meeting that escalated
   * it.
   */
  private List<String> escalationDetails(DisagreementEscalated disagreementEscalated) {
    return Stream.concat(
            escalatedTo(disagreementEscalated).stream(),
            sitting(disagreementEscalated.sitting()).stream())
        .toList();
  }

  private Optional<String> escalatedTo(DisagreementEscalated disagreementEscalated) {
    return findStep(disagreementEscalated.review(), disagreementEscalated.step())
        .filter(Step.Decision.class::isInstance)
        .flatMap(s -> ((Step.Decision) s).ladder())
        .map(framework.ladders()::get)
        .flatMap(ladder -> ladder.from(disagreementEscalated.rung(), assessment.facts()))
        .flatMap(rung -> rung.owner())
        .map(who -> "It came to " + who.name() + ".");
  }

  private EntryText endorsed(EndorsementGiven endorsementGiven) {
    return EntryText.of(
        step(endorsementGiven.review(), endorsementGiven.step())
            + ": "
            + choice(
                endorsementGiven.review(), endorsementGiven.step(), endorsementGiven.outcome()),
        endorsementGiven.step(),
        List.of());
  }

  private List<String> sitting(Optional<Sitting> sitting) {
    return sitting.stream().flatMap(this::sitting).toList();
  }

  private Stream<String> sitting(Sitting sitting) {
    List<String> here =
        sitting.present().stream()
            .filter(a -> a.as().seated())
            .map(a -> a.shownAs())
            .distinct()
            .toList();
    String present =
        FrameworkNames.body(framework, sitting.body())
            + (here.isEmpty() ? "." : ", with " + String.join("; ", here) + ".");
    String aside =
        sitting.withdrawn() == 0
            ? ""
            : sitting.withdrawn() + " stood aside because of an interest.";
    return Stream.of(present, votes(sitting), aside).filter(s -> !s.isEmpty());
  }

  private static String votes(Sitting sitting) {
    return sitting.votes().isEmpty() ? "" : voteSummary(sitting.votes()) + ".";
  }

  /** Summarises the votes. */
  static String voteSummary(List<Vote> votes) {
    long aye = votes.stream().filter(v -> v.ballot() == Ballot.AYE).count();
    long no = votes.stream().filter(v -> v.ballot() == Ballot.NO).count();
    return aye + " for, " + no + " against, " + (votes.size() - aye - no) + " abstained";
  }

  private String[] erased(ValuesErased valuesErased) {
    return valuesErased.erased().stream()
        .map(e -> erased(e.field()) + ", in entry " + e.place() + ".")
        .toArray(String[]::new);
  }

  /**
   * Labels an erased field. The reason field keeps its built-in label, even if the framework has a
   * question with that id.
   */
  private String erased(String field) {
    return field.equals(RetentionEvent.REASON)
        ? FrameworkNames.builtInLabel(field)
        : FrameworkNames.field(framework, field);
  }

  private String corrects(String field) {
    return switch (field) {
      case Corrected.HAPPENED -> "When it happened was wrong.";
      case Corrected.WITHDRAWN -> "It never happened and is withdrawn.";
      default -> "Corrected: " + FrameworkNames.field(framework, field) + ".";
    };
  }

  private Optional<ReviewStatus> review(String id) {
    return assessment.review(id);
  }

  private Optional<Step> findStep(String review, String step) {
    Optional<ReviewType> type = review(review).map(ReviewStatus::type);
    return type.flatMap(reviewType -> entryFramework.flatMap(f -> f.pathway(reviewType.id())))
        .flatMap(reviewType -> reviewType.step(step))
        .or(() -> type.flatMap(reviewType -> reviewType.step(step)));
  }

  String step(String review, String step) {
    return findStep(review, step).map(Step::name).orElse(step);
  }

  /** Returns the label of an option, outcome or answer. */
  String choice(String review, String step, String id) {
    return findStep(review, step).flatMap(s -> label(s, id)).orElse(id);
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
