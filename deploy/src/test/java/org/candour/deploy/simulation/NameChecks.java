package org.candour.deploy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionSearchCriteria.ProgressFilter;
import org.candour.application.reviews.actions.ActionView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.simulation.MarkedPolicy.Mark;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.tasks.Task;

/** Compares the names that people are given for a case's review under a {@link MarkedPolicy}. */
final class NameChecks {
  /** Long enough for the outbox to stop batching. */
  private static final Duration MAIL_DELAY = Duration.ofMinutes(11);

  private final World world;
  private final Casework casework;
  private final String reference;
  private final Observations observations;
  private final MailOutbox outbox;
  private final SoftAssertions softly;
  private final Set<Found> sightings = new HashSet<>();

  /** The codes of the notices that have been dealt with. */
  private final Set<String> notices = new HashSet<>();

  /** A kind of name that was found in a kind of place. */
  private record Found(String place, Mark mark) {}

  NameChecks(
      World world, InstallationFixture installation, String reference, SoftAssertions softly) {
    this.world = world;
    this.casework = world.casework();
    this.reference = reference;
    this.softly = softly;
    this.observations = new Observations(world, installation);
    this.outbox =
        new MailOutbox(
            installation.store(), new ReferenceDataCache(InstallationFixture.TEXTS), world.clock());
  }

  /** Whether a check has found this kind of name in this kind of place. */
  boolean found(String place, Mark mark) {
    return sightings.contains(new Found(place, mark));
  }

  ReviewStatus review() {
    return CaseState.read(world, reference).assessment().reviews().get(0);
  }

  /** Sends the emails that are due. Each may give only the name on its recipient's pages. */
  void checkEmails() {
    sendNotices();
    world.clock().advance(MAIL_DELAY);

    PartnershipId partnership = world.framework().partnership();
    for (Optional<RenderedMail> next = outbox.next(partnership);
        next.isPresent();
        next = outbox.next(partnership)) {
      RenderedMail mail = next.get();
      outbox.markSent(mail);
      for (MailItem item : mail.items()) {
        if (!Mark.in(item).isEmpty()) {
          String place = item.kind() == MailKind.NOTICE ? "notice" : "email";
          expect(mail.person(), place, item, onPages(mail.person(), review()));
        }
      }
    }
  }

  /** The simulation's people record that they told someone, and never have Candour email them. */
  private void sendNotices() {
    CaseState state = CaseState.read(world, reference);
    for (Task task : state.current()) {
      if (state.step(task).map(StepStatus::step).orElse(null) instanceof Step.Obligation duty
          && !duty.recipients().isEmpty()
          && notices.add(task.code())) {
        state
            .owners(task, world.cast().everyone())
            .findFirst()
            .ifPresent(owner -> sendNotice(world.cast().user(owner), task));
      }
    }
  }

  private void sendNotice(TenantUser owner, Task task) {
    world.openCase(owner, reference);
    if (casework.notices().of(owner, reference).orElseThrow().stream()
        .anyMatch(notice -> notice.step().equals(task.step()) && notice.canBeSent())) {
      world.execute(owner, reference, new ProgressCommand.SendNotice(task.review(), task.step()));
    }
  }

  /** Makes a pack, and checks everyone's pages and the papers of one reader of each kind. */
  void checkPagesAndPapers() {
    checkEmails();
    ReviewStatus whole = review();
    world.makePack(reference, whole.review());
    Set<Object> kinds = new HashSet<>();
    for (PersonId person : world.cast().everyone()) {
      String name = onPages(person, whole);
      Optional<CaseView> view = casework.cases().view(world.cast().user(person), reference);
      if (view.isPresent()
          && kinds.add(
              List.of(
                  name,
                  view.get().reads(whole.review()),
                  view.get().toDeclare(),
                  view.get().caller().inBusinessUnit()))) {
        checkPapers(person, whole, name);
        view.get()
            .assessment()
            .review(whole.review())
            .ifPresent(seen -> checkTemplate(person, seen, name));
      }
    }
  }

  /** Returns the one name on a person's pages, or the type's name if they have no such page. */
  private String onPages(PersonId person, ReviewStatus whole) {
    TenantUser user = world.cast().user(person);
    List<String> names = new ArrayList<>();
    Optional<CaseView> view = casework.cases().view(user, reference);
    Optional<ReviewStatus> seen = view.flatMap(found -> found.assessment().review(whole.review()));
    seen.map(ReviewName::of).ifPresent(names::add);
    for (ListRows.CaseRow row :
        casework.lists().browse(user, 1).map(list -> list.cases().rows()).orElse(List.of())) {
      names.add(row.reviewName());
      row.reviews().forEach(line -> names.add(line.progress().nameOr(line.typeName())));
    }
    List<ActionView> actions =
        casework
            .actions()
            .list(user, new ActionSearchCriteria("", "", ProgressFilter.ALL, ""), 1)
            .rows();
    for (ActionView listed : actions) {
      Stream.concat(
              Stream.of(listed),
              casework.actions().view(user, reference, listed.action().action()).stream())
          .forEach(action -> names.add(action.origin().get(0)));
    }
    softly.assertThat(Set.copyOf(names)).as("%s calls it", person).hasSizeLessThan(2);
    String name = names.stream().findFirst().orElse(whole.type().name());
    boolean declared = view.filter(found -> found.toDeclare().isEmpty()).isPresent();
    if (declared && view.get().reads(whole.review())) {
      softly.assertThat(name).as("%s reads it all", person).isEqualTo(ReviewName.of(whole));
    } else if (declared && actions.isEmpty() && !name.equals(whole.type().name())) {
      softly
          .assertThat(seen.stream().flatMap(review -> review.steps().stream()))
          .as("the steps from which %s knows that it is “%s”", person, name)
          .anyMatch(step -> revealsOutcome(step, whole));
    }
    return name;
  }

  private static boolean revealsOutcome(StepStatus step, ReviewStatus whole) {
    String decision = ReviewOutcome.of(whole).orElseThrow().decision().step().id();
    return step.step().id().equals(decision)
        ? step.outcomeLabel().isPresent()
        : whole.type().precedes(decision, step.step().id());
  }

  /** Earlier packs, and papers that were sent, keep the titles that they had. */
  private void checkPapers(PersonId person, ReviewStatus whole, String name) {
    PackTarget target = new PackTarget.OfReview(reference, whole.review());
    Map<String, Object> papers = observations.read(person, reference);
    int last = world.services().packs().view(world.manager(), target, 1).orElseThrow().last();
    String pack = "pack " + whole.review() + " " + last;
    papers.forEach(
        (title, paper) -> {
          if (title.equals(pack) || title.equals(pack + " cover")) {
            expect(person, "pack", paper, name);
          } else if (title.startsWith("letter ")) {
            checkLetter(person, paper, whole);
          } else if (title.matches("(family letter|request|return|chronology).*")) {
            expect(person, title, paper, name);
          } else if (title.matches("(pack|minutes|report|history).*")
              && name.equals(whole.type().name())) {
            expect(person, title, paper, name);
          }
        });
  }

  /** A letter's reader is its addressee, who knows only what it says. */
  private void checkLetter(PersonId writer, Object letter, ReviewStatus whole) {
    String text = letter.toString();
    boolean told =
        ReviewOutcome.of(whole)
            .filter(
                outcome ->
                    Pattern.compile(
                            "(?i)(to carry out an? |we recommended an? |the outcome “)"
                                + Pattern.quote(outcome.label()))
                        .matcher(text)
                        .find())
            .isPresent();
    boolean asked =
        text.contains("What we need from you")
            && whole.steps().stream()
                .filter(step -> ReviewName.followsOutcome(whole, step.step().id()))
                .anyMatch(step -> text.contains(step.step().taskName()));
    expect(writer, "letter", letter, told || asked ? ReviewName.of(whole) : whole.type().name());
  }

  /** Asks for a Word template as the link on the person's page does. */
  private void checkTemplate(PersonId person, ReviewStatus seen, String name) {
    TenantUser user = world.cast().user(person);
    Optional<Integer> version = Optional.of(seen.version());
    String type = seen.type().id();
    var documents = casework.documents();
    expect(
        person,
        "template",
        documents.template(user, version, type, "referral", ReviewName.called(seen)).orElseThrow(),
        name);
    assertThat(documents.template(user, version, type, "referral", Optional.of("Not a name")))
        .isEmpty();
  }

  private void expect(PersonId person, String place, Object content, String name) {
    Set<Mark> marks = Mark.in(content);
    marks.forEach(mark -> sightings.add(new Found(place, mark)));
    if (!Mark.in(name).containsAll(marks)) {
      softly.fail(
          "%s knows it as “%s”, but their %s says %s", person, name, place, Mark.excerpts(content));
    }
  }
}
