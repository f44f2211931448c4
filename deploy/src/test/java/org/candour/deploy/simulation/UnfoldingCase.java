package org.candour.deploy.simulation;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice;
import org.candour.application.common.command.PublicReferralCommand.PersonChoice.Place;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.body.Agency;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.tasks.Task;

/**
 * The police refer Ines. The rest of her story can then arrive in any order, each part on a day of
 * its own, and the case is played until its report is sent.
 */
final class UnfoldingCase {
  private static final Value YES = new Value.YesNo(true);
  private static final Value NO = new Value.YesNo(false);
  private static final String RAPID = "review-2";
  private static final String SAFE = "Ines is safe and well";
  private static final String SCHOOL = "education";

  /** What only the school knows of Ines, and of her sister. */
  private static final Map<String, Value> OF_INES =
      Map.of(
          FamilyFields.SEX,
          new Value.Choice("female"),
          FamilyFields.ADDRESS,
          new Value.Text("4 Quince Lane"));

  private static final Map<String, Value> OF_LUCIA =
      Map.of(FamilyFields.BORN, day(LocalDate.of(2015, 2, 3)));

  private static final List<Event> EVENTS =
      Event.without(
          Simulation.EVENTS,
          Map.of(
              "they are the story itself",
              List.of(Event.SUBJECT_ADDED, Event.SUBJECT_DIES, Event.REVIEW_OPENED),
              "they would make the story a different one",
              List.of(
                  Event.FACT_CORRECTED,
                  Event.NAME_CORRECTED,
                  Event.DUTY_WITHDRAWN,
                  Event.PANEL_DISAGREES)));

  enum Arrival {
    SCHOOL_REFERS,
    RAPID_REVIEW_OPENS,
    BROTHER_IS_HARMED,
    INES_DIES,
    PANEL_DECIDES
  }

  /** The ids that the story needs from a policy. */
  record Setting(
      String policy,
      String police,
      String firstType,
      String rapidType,
      String decision,
      String sentAt) {}

  /** A harm or a death, of which the national Panel must be told. */
  private record News(String child, String what, LocalDate known) {
    String notice() {
      return "notice of " + child + "'s " + what;
    }
  }

  private final World world;
  private final Setting setting;
  private final Place sister;
  private final LocalDate start;
  private final PastStays past;
  private final String reference;
  private final List<String> accounts = new ArrayList<>();
  private final List<News> news = new ArrayList<>();
  private final Set<String> faults = new LinkedHashSet<>();
  private boolean died;

  /**
   * @param sister what the case makes of Lucia, whom the school names
   */
  UnfoldingCase(World world, Setting setting, Place sister) {
    this.world = world;
    this.setting = setting;
    this.sister = sister;
    start = world.clock().today();
    past = new PastStays(world, true);
    Attempts.submit(
        options -> world.casework().referralInbox().turn(world.manager(), true, options));
    List<Map<String, Value>> relatives =
        new ArrayList<>(List.of(relative("Rosa Garcia", "mother")));
    if (sister == Place.EXISTING) {
      relatives.add(relative("Lucia Garcia", "sister"));
    }
    ReviewType type = type(setting.firstType());
    ReferralCommand.Refer referral =
        referral(type, setting.police(), "Ines Garcia", Map.of(), relatives, Map.of());
    reference = world.refer(referral);
    world.tally().referred(reference, type, start);
    world.openCase(world.manager(), reference);
    news.add(new News("Ines", "harm", start));
  }

  void play(List<Arrival> order) {
    for (Arrival arrival : order) {
      nextDay();
      arrive(arrival);
      answerForOtherChildren();
      nextDay();
      playUntil(
          state -> state.current().stream().noneMatch(task -> isNotice(state, task)),
          UnfoldingCase::isNotice);
      checkNoticesAreGiven();
      world.dice().pick(EVENTS).strike(Scene.of(world, reference));
    }
    playUntilDone(setting.sentAt());
  }

  private void nextDay() {
    past.changed(CaseState.read(world, reference));
    world.clock().advance(Duration.ofDays(1));
  }

  private void arrive(Arrival arrival) {
    Scene scene = Scene.of(world, reference);
    switch (arrival) {
      case SCHOOL_REFERS -> addSchoolsReferral();
      case RAPID_REVIEW_OPENS -> {
        ReviewType type = type(setting.rapidType());
        new Developments(scene)
            .openReview(type, facts(type, "Ines Garcia"), account(type, "council"));
      }
      case BROTHER_IS_HARMED -> {
        new Developments(scene)
            .addSubject(
                relative("Mateo Garcia", "brother"), List.of(harmed(type(setting.firstType()))));
        news.add(new News("Mateo", "harm", world.clock().today()));
      }
      case INES_DIES -> {
        scene.execute(
            new FamilyCommand.RecordDeath(
                Family.SUBJECT, Optional.of(day(start)), Optional.empty()));
        died = true;
        news.add(new News("Ines", "death", world.clock().today()));
      }
      case PANEL_DECIDES -> playUntilDone(setting.decision());
    }
  }

  /** The rapid review asks things of each child that the first type of review did not. */
  private void answerForOtherChildren() {
    Assessment now = CaseState.read(world, reference).assessment();
    for (String child :
        now.review(RAPID).isPresent() ? now.facts().others().keySet() : Set.<String>of()) {
      Facts own = now.facts().bySubject().getOrDefault(child, Facts.none());
      Map<String, Value> missing = harmed(type(setting.rapidType()));
      missing
          .entrySet()
          .removeIf(
              fact ->
                  !(fact.getValue() instanceof Value.YesNo
                      && own.of(fact.getKey()) instanceof Value.NotKnown));
      if (!missing.isEmpty()) {
        Scene.of(world, reference).execute(new FamilyCommand.RecordSubject(child, missing));
      }
    }
  }

  private void addSchoolsReferral() {
    PublicReferralRules rules = new PublicReferralRules(world.framework());
    ReviewType type =
        Stream.of(setting.rapidType(), setting.firstType())
            .map(this::type)
            .filter(
                each -> rules.types(start).contains(each) && rules.refusal(each, SCHOOL).isEmpty())
            .findFirst()
            .orElseThrow();
    Map<String, Value> lucia = relative("Lucia Whitmore", "sister");
    lucia.putAll(OF_LUCIA);
    ReferralCommand.Refer referral =
        referral(
            type,
            SCHOOL,
            "Ines Whitmore",
            OF_INES,
            List.of(lucia),
            sister == Place.SUBJECT ? Map.of(0, harmed(type)) : Map.of());
    String receipt =
        Attempts.result(
                world
                    .services()
                    .publicForm()
                    .send(setting.policy(), referral, ReferralFileStore.Uploads.of(List.of())))
            .reference();
    Optional<String> member =
        Optional.of(Family.relativeId(2)).filter(id -> sister == Place.EXISTING);
    var add =
        new PublicReferralCommand.AddReferral(
            receipt,
            reference,
            List.of(
                new PersonChoice(
                    PersonChoice.idAt(0),
                    Place.EXISTING,
                    Optional.of(Family.SUBJECT),
                    Optional.empty()),
                new PersonChoice(PersonChoice.idAt(1), sister, member, Optional.empty())),
            List.of());
    Attempts.submit(
        options -> world.casework().referralInbox().execute(world.manager(), add, options));
    if (sister == Place.SUBJECT) {
      news.add(new News("Lucia", "harm", world.clock().today()));
    }
  }

  private ReferralCommand.Refer referral(
      ReviewType type,
      String agency,
      String name,
      Map<String, Value> details,
      List<Map<String, Value>> relatives,
      Map<Integer, Map<String, Value>> subjects) {
    Map<String, Value> facts = facts(type, name);

    Map<String, Value> answers =
        world.answers().to(type.referral().questions(), "", new Facts(facts));
    answers.putAll(account(type, agency));
    answers.put(Referrer.NAME, new Value.Text("Jo Penn"));
    answers.put(Referrer.EMAIL, new Value.Text(agency + "@example.org"));
    answers.put(Referrer.TELEPHONE, new Value.Text("01632 960 555"));
    return new ReferralCommand.Refer(
        type.id(),
        agency,
        facts,
        answers,
        Optional.of(new ReferralCommand.ReferredFamily(details, relatives, subjects)));
  }

  /** Returns the story's facts, and invented ones for whatever else the type asks. */
  private Map<String, Value> facts(ReviewType type, String name) {
    Map<String, Value> facts = new HashMap<>(world.answers().facts(world.framework(), type));
    facts.keySet().removeIf(id -> world.framework().meanings().of(id) == Meaning.SUBJECT_DEATH);
    // Not every type asks who the subject is.
    world.framework().facts().values().stream()
        .filter(fact -> fact.meaning() == Meaning.SUBJECT_NAME)
        .forEach(fact -> facts.put(fact.id(), new Value.Text(name)));
    facts.put("born", day(LocalDate.of(2019, 6, 10)));
    facts.replaceAll(
        (id, invented) ->
            switch (id) {
              case "subject" -> new Value.Choice("child");

              case "incident-on", "council-aware", "professional-aware" -> day(start.minusDays(1));
              case "panel-notified-on" -> day(world.clock().today());
              case "abuse" -> new Value.Choice("known");
              case "place" -> new Value.Choice("our-area");
              case "died" -> new Value.YesNo(died);
              case "seriously-harmed", "normally-resident" -> YES;
              case "looked-after", "care-leaver", "domestic-death", "threshold-disputed" -> NO;
              default -> invented;
            });
    return facts;
  }

  /** Returns the facts of another child, who survives the same incident. */
  private Map<String, Value> harmed(ReviewType type) {
    Map<String, Value> facts = facts(type, "");
    facts.put("died", NO);
    facts
        .keySet()
        .retainAll(
            new SubjectFields(world.framework())
                .askedBy(List.of(type)).stream()
                    .filter(fact -> !SubjectFields.isShared(fact))
                    .map(Field::id)
                    .toList());
    return facts;
  }

  /** Returns what a referrer says happened, and of the children's safety. */
  private Map<String, Value> account(ReviewType type, String referrer) {
    String account = "This is the account from " + referrer + ".";
    accounts.add(account);
    Map<String, Value> answers = new HashMap<>();
    for (PathwayQuestion question : type.referral().askedQuestions()) {
      if (question.field().meaning() == Meaning.ACCOUNT) {
        answers.put(question.field().id(), new Value.Text(account));
      } else if (question.field().meaning() == Meaning.PRESENT_SAFETY) {
        answers.put(
            question.field().id(),
            new Value.Text(died ? "The others are with an aunt." : SAFE + "."));
      }
    }
    return answers;
  }

  private static Map<String, Value> relative(String name, String relationship) {
    return new HashMap<>(RoutedReferral.named(name, relationship));
  }

  private static Value day(LocalDate day) {
    return new Value.Moment(new OnDate(day));
  }

  /** Leaves aside the first review, and the full review that follows the decision. */
  private void playUntilDone(String step) {
    ReviewType type = type(setting.rapidType());
    playUntil(
        state ->
            state.assessment().review(RAPID).orElseThrow().step(step).orElseThrow().state()
                == StepStatus.State.MET,
        (state, task) ->
            !task.review().equals("review-1")
                && (state.step(task).isEmpty()
                    || !type.precedes(setting.decision(), task.step())
                    || task.step().equals(setting.sentAt())
                    || type.precedes(task.step(), setting.sentAt())));
  }

  private void playUntil(Predicate<CaseState> reached, BiPredicate<CaseState, Task> wanted) {
    SeveralSubjects.playUntil(world, reference, reached, wanted, past);
  }

  private static boolean isNotice(CaseState state, Task task) {
    return notices(state).anyMatch(notice -> notice.step().id().equals(task.step()));
  }

  private static Stream<StepStatus> notices(CaseState state) {
    return state.assessment().all().stream()
        .flatMap(review -> review.statusesOf(StatutoryNotices.of(review.type()).steps()).stream())
        .filter(notice -> notice.step().tellsNationalPanel());
  }

  /** Returns what the report's tables say of each person, which no order may change. */
  List<String> people() {
    return report()
        .lines()
        .filter(line -> line.matches("(Ines|Mateo|Lucia|Rosa) .* \\| .*"))
        .sorted()
        .toList();
  }

  /** Returns each claim that the papers fail. It ends by moving the case, so call it last. */
  List<String> faults() {
    CaseState state = CaseState.read(world, reference);
    String report = report();
    checkPacks(state);
    checkSafety("the report", report);
    checkCredit(report, state);
    checkNotices(report, state);
    checkMerge();
    Event.CASE_MOVED.strike(Scene.of(world, reference));
    CaseState moved = CaseState.read(world, reference);
    claim(
        moved.assessment().review(RAPID).orElseThrow().version() > world.framework().version(),
        "the case can move to the next version");
    past.changed(moved);
    faults.addAll(past.changes());
    return List.copyOf(faults);
  }

  /** Reads each pack as the business manager, and the rapid review's as the one who decided it. */
  private void checkPacks(CaseState state) {
    PackService packs = world.services().packs();
    long decided =
        state
            .assessment()
            .review(RAPID)
            .orElseThrow()
            .step(setting.decision())
            .orElseThrow()
            .sequence()
            .orElseThrow();
    PersonId member =
        state.file().journal().find(decided).orElseThrow().entry().metadata().by().person();
    for (ReviewStatus review : state.assessment().reviews()) {
      PackTarget target = new PackTarget.OfReview(reference, review.review());
      Attempts.result(packs.make(world.manager(), target));
      world.services().packGenerator().run("node", true);
      int latest = packs.view(world.manager(), target, 1).orElseThrow().last();
      boolean byMember = review.review().equals(RAPID) && world.cast().everyone().contains(member);
      for (TenantUser reader :
          byMember
              ? List.of(world.manager(), world.cast().user(member))
              : List.of(world.manager())) {
        String whose = reader.person() + "'s pack for " + review.review();
        List<PackView> copies =
            IntStream.rangeClosed(1, latest)
                .boxed()
                .flatMap(number -> packs.view(reader, target, number).stream())
                .toList();
        String papers = copies.stream().map(PackView::parts).toList().toString();
        accounts.forEach(
            account -> claim(papers.contains(account), whose + " has “" + account + "”"));
        copies.stream()
            .filter(pack -> pack.number() == latest)
            .forEach(
                pack ->
                    pack.parts().stream()
                        .filter(PackView.Part::isSummary)
                        .forEach(
                            summary ->
                                checkSafety(
                                    whose, PaperText.of(PlainPassages.of(summary.passages())))));
      }
    }
  }

  private void checkSafety(String paper, String text) {
    claim(
        text.lines()
            .filter(line -> line.contains(SAFE))
            .allMatch(line -> line.matches("(?i).*before.*(death|died).*")),
        paper + " does not say that Ines is safe");
  }

  private void checkCredit(String report, CaseState state) {
    List<String> referrers =
        List.of(setting.police(), SCHOOL, state.assessment().review(RAPID).orElseThrow().agency());
    for (Agency agency : world.framework().policyAgencies()) {
      String credit = Pattern.quote(agency.name()) + "(:| \\().*Made a referral.*";
      claim(
          !referrers.contains(agency.id()) || report.lines().anyMatch(line -> line.matches(credit)),
          "the report credits the referral from " + agency.name());
    }
  }

  private static NavigableSet<LocalDate> noticeDays(CaseState state) {
    return notices(state)
        .flatMap(StepStatus::occurrences)
        .flatMap(notice -> notice.met().stream())
        .map(EventTime::day)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Once the policy has asked for one notice, it asks for another with each piece of news. */
  private void checkNoticesAreGiven() {
    NavigableSet<LocalDate> given = noticeDays(CaseState.read(world, reference));
    news.forEach(
        item ->
            claim(
                given.isEmpty() || given.ceiling(item.known()) != null,
                "there is a " + item.notice()));
  }

  /** The notice of a piece of news is the first that was given once it was known. */
  private void checkNotices(String report, CaseState state) {
    NavigableSet<LocalDate> given = noticeDays(state);
    List<String> rows = report.lines().filter(line -> line.contains("otifi")).toList();
    for (News item : news) {
      LocalDate day = given.ceiling(item.known());
      claim(
          day != null
              && rows.stream()
                  .filter(row -> row.matches(".*\\b" + LondonTime.formatShort(day) + ".*"))
                  .anyMatch(row -> given.size() == 1 || row.contains(item.child())),
          "the report has the %s on %s, in %s".formatted(item.notice(), day, rows));
    }
  }

  private void checkMerge() {
    Family family = world.openCase(world.manager(), reference).family();
    checkKept(family, List.of("Ines Garcia", "Ines Whitmore"), OF_INES);
    if (sister != Place.LEFT_OUT) {
      checkKept(
          family,
          sister == Place.EXISTING
              ? List.of("Lucia Garcia", "Lucia Whitmore")
              : List.of("Lucia Whitmore"),
          OF_LUCIA);
    }
  }

  private void checkKept(Family family, List<String> names, Map<String, Value> details) {
    FamilyMember person =
        family.members().stream()
            .filter(member -> names.contains(member.displayName()))
            .findFirst()
            .orElseThrow();
    claim(person.identity().names().containsAll(names), "one person has the names " + names);
    details.forEach(
        (id, value) ->
            claim(
                value.equals(person.details().get(id)),
                names.get(0) + " has the " + id + " that the school gave"));
  }

  private void claim(boolean holds, String claim) {
    if (!holds) {
      faults.add("Untrue: " + claim);
    }
  }

  /** Returns the report with each row's label and note on the line of the words beside them. */
  private String report() {
    GeneratedPaper paper =
        world.casework().reports().paper(world.manager(), reference, RAPID).orElseThrow();
    return PaperText.of(PlainPassages.of(paper.passages()));
  }

  private ReviewType type(String id) {
    return world.framework().pathway(id).orElseThrow();
  }
}
