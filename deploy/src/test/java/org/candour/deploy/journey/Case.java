package org.candour.deploy.journey;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.simulation.SimulatedPartnership;
import org.candour.deploy.simulation.SimulatedPartnership.Turn;
import org.candour.deploy.simulation.SimulatedPartnership.Urgency;

/** One case of a journey, and the people who work on it. */
final class Case {
  /** An impact check takes one visit for each action, and a thorough user adds many. */
  private static final int MOST_VISITS = 12;

  private final Setting setting;
  private final Story story;
  private final Optional<OptionalControls> optional;
  private final Effort effort = new Effort();

  /** The buttons that have been pressed for each task, by its id. */
  private final Map<String, Set<String>> used = new HashMap<>();

  private final Map<String, Integer> visits = new HashMap<>();
  private final List<String> yetToChoose;
  private CaseName name;
  private String person = "";
  private Optional<Visit> visit = Optional.empty();
  private String firstToReply = "";
  private boolean hasMet;

  /** The visitor who has referred the case, until they join the partnership. */
  private Optional<String> referrer = Optional.empty();

  /** The person who has just accepted an invitation and has not yet started a task. */
  private String newcomer = "";

  /**
   * @param optional present if its people try the optional controls
   */
  Case(Setting setting, Story story, Optional<OptionalControls> optional) {
    this.setting = setting;
    this.story = story;
    this.optional = optional;
    this.yetToChoose = new ArrayList<>(story.once());
  }

  Effort effort() {
    return effort;
  }

  String reference() {
    return name.reference();
  }

  /** Refers the case on the public form if that offers its type, and otherwise from Home. */
  void refer() {
    String manager = partnership().manager();
    TypeChoice choice = new TypeChoice(story.type());
    URI publicForm = setting.publicForm(story.policy());
    Optional<String> topic = choice.publicTopic(publicForm);
    Visit unit;
    if (topic.isPresent()) {
      effort.task("a visitor", "Refer a case");
      referrer = Optional.of(partnership().stranger());
      String address = SimulatedPartnership.emailAddress(referrer.get());
      Visit visitor = arrive(new Browser(), publicForm, () -> address);
      choice.make(visitor, topic.get());
      visitor.work(
          "", new HashSet<>(), page -> !page.shown(".govuk-panel--confirmation").isEmpty());
      effort.task(manager, "Accept the referral");
      unit = signIn(manager, setting.home());
      unit.follow("Accept or decline a referral");
    } else {
      effort.task(manager, "Refer a case");
      unit = signIn(manager, setting.home());
      unit.follow("Refer a case");
      choice.make(unit, "");
    }
    unit.work("", new HashSet<>(), page -> CaseName.on(page).isPresent());
    name = CaseName.on(unit.page()).orElseThrow();
  }

  /** Returns the tasks of this urgency that can be done now. */
  List<Turn> ready(Urgency urgency) {
    List<Turn> turns = turns();
    // A request to the referring organisation invites the referrer, who cannot reply until they
    // join.
    if (referrer.isPresent()
        && turns.stream().anyMatch(turn -> turn.fromAnAgency() && turn.owners().isEmpty())) {
      newcomer = referrer.get();
      setting.acceptInvitation(story.policy(), newcomer);
      referrer = Optional.empty();
      turns = turns();
    }
    return turns.stream().filter(turn -> turn.urgency() == urgency).toList();
  }

  /** A notice is given once its emails have gone. */
  void finishNotices() {
    if (partnership().isSendingNotice(reference())) {
      setting.deliverMail(story.policy());
      Polling.until("the notice has gone", () -> !partnership().isSendingNotice(reference()));
    }
  }

  /** The next task is on another day, so its owner starts from Home. */
  void pause() {
    visit = Optional.empty();
  }

  /** Does one of these tasks, preferring one of the person who is already at work. */
  void doOneOf(List<Turn> turns, List<Case> all) {
    if (turns.get(0).urgency() == Urgency.AT_THE_MEETING) {
      partnership().beginMeetings(reference());
      pause();
    }
    TaskFinder finder = new TaskFinder(name, setting.home());
    List<Turn> own =
        turns.stream().filter(turn -> visit.isPresent() && turn.owners().contains(person)).toList();
    Optional<Turn> ledTo =
        own.isEmpty() ? Optional.empty() : finder.shownTo(visit.orElseThrow(), own);
    Turn turn = ledTo.orElse(own.isEmpty() ? turns.get(0) : own.get(0));
    Visit work = takeUp(turn, !own.isEmpty());

    // An emailed link may be the task's own page, and so may the page after a declaration.
    boolean atRequest = turn.fromAnAgency() && work.page().link("Start").isPresent();
    boolean there =
        (own.isEmpty() || (ledTo.isEmpty() && atRequest))
            ? !TaskFinder.isHome(work.page()) && finder.linkOn(work.page(), turn).isEmpty()
            : ledTo.isPresent();
    URI link = there ? work.page().url() : finder.open(work, turn);
    URI reached = work.page().url();
    checkWhoseCase(work.page(), turn, all);
    work.work(
        turn.words(),
        used.computeIfAbsent(turn.id(), id -> new HashSet<>()),
        page ->
            (page.confirms() && !page.isWithin(link) && !page.isWithin(reached))
                || finder.linkOn(page, turn).isPresent()
                || turns().stream().noneMatch(left -> left.id().equals(turn.id())));
    if (!yetToChoose.isEmpty() && yetToChoose.removeAll(partnership().outcomes(reference()))) {
      // Tasks that are done again start afresh.
      used.clear();
      visits.clear();
    }
  }

  List<String> yetToChoose() {
    return yetToChoose;
  }

  /** Only the first agency to reply knows the family, and only its effort is counted. */
  private Visit takeUp(Turn turn, boolean samePerson) {
    if (turn.owners().isEmpty()) {
      throw new AssertionError("Nobody can do " + turn);
    }
    if (visits.merge(turn.id(), 1, Integer::sum) > MOST_VISITS) {
      throw new AssertionError("The task stays after it is done: " + turn + visit.map(Visit::page));
    }
    String owner = turn.owners().contains(person) ? person : turn.owners().get(0);
    if (turn.fromAnAgency() && firstToReply.isEmpty()) {
      firstToReply = owner;
    }
    boolean holdsNothing = turn.fromAnAgency() && !owner.equals(firstToReply);
    effort.count(!holdsNothing);
    effort.task(owner, turn.words());
    Visit work = samePerson ? visit.orElseThrow() : signIn(owner, startingPoint(owner, turn));
    work.tell(holdsNothing ? story.withNothingHeld() : story.preferring(yetToChoose));
    return work;
  }

  private void checkWhoseCase(Page page, Turn turn, List<Case> all) {
    if (!name.isIn(page.headings())
        && all.stream().anyMatch(other -> other.name.isIn(page.headings()))) {
      throw new AssertionError("The task opens another case: " + page);
    }
    if (turn.urgency() == Urgency.AT_THE_MEETING && !hasMet) {
      hasMet = true;
      if (!all.stream().allMatch(other -> other.name.isIn(page.main().text()))) {
        throw new AssertionError("The agenda lacks a case: " + page);
      }
    }
  }

  /** An agency starts from the link in its request. An invitation's link leads on to the case. */
  private URI startingPoint(String owner, Turn turn) {
    if (!turn.fromAnAgency()) {
      return setting.home();
    }
    if (owner.equals(newcomer)) {
      newcomer = "";
      return setting.home().resolve("/p/" + partnership().id() + "/cases/" + reference());
    }
    setting.deliverMail(story.policy());
    return setting.emailedLink(owner, reference()).orElse(setting.home());
  }

  private Visit signIn(String next, URI at) {
    person = next;
    Browser browser = new Browser().withSession(partnership().signIn(next));
    visit = Optional.of(arrive(browser, at, () -> partnership().outsider()));
    return visit.get();
  }

  private Visit arrive(Browser browser, URI at, Supplier<String> outsider) {
    FormFiller filler = new FormFiller(story, setting.clock(), outsider, optional.isPresent());
    return new Visit(browser, at, filler, effort, optional);
  }

  private List<Turn> turns() {
    return partnership().turns(reference());
  }

  private SimulatedPartnership partnership() {
    return setting.partnership(story.policy());
  }
}
