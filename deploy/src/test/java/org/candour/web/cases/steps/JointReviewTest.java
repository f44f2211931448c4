package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.words;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.MeetingView;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Value;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.web.cases.JointReviews;
import org.candour.web.common.form.FormData;
import org.candour.web.meetings.sitting.MeetingScreen;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A case with an adult's review and a domestic homicide review")
class JointReviewTest {
  private static final TenantUser MANAGER = user("grace-adeyemi");
  private static final TenantUser SCRUTINEER = user("imran-qureshi");

  private static final Value TEXT = words("Invented.");

  private DemoFixture demo;
  private String reference;

  @Test
  void is_started_asked_about_booked_and_scrutinised_once() throws Exception {
    try (DemoFixture copy = DemoFixture.withPeople("mk-together")) {
      demo = copy;
      openBoth();
      assertThat(stepsToDo(MANAGER))
          .containsExactlyInAnyOrder("begin", "agency-information", "recommendation");

      assertThat(page(MANAGER, "begin", "do"))
          .contains("Rapid Review (domestic homicide), which also tells");
      submit(MANAGER, "begin", "do", FormData.empty());
      execute(
          new AgencyCommand.AskAgencies(
              REVIEW, "agency-information", Set.of("tvp"), Map.of(), Optional.empty(), Map.of()));
      assertThat(stepsToDo(MANAGER)).containsExactly("recommendation");

      MeetingView meeting = book();
      assertThat(MeetingScreen.of(meeting, Optional.empty(), "", DemoFixture.START).agenda())
          .extracting(entry -> entry.number() + " " + entry.detail().replaceFirst(", MK-.*", ""))
          .containsExactly(
              "1a Panel's recommendation: Rapid Review (adult)",
              "1b Panel's recommendation: Rapid Review (domestic homicide)");
      assertThat(stepsToDo(MANAGER)).containsOnlyOnce("papers-sent");

      decide(meeting);
      assertThat(stepsToDo(SCRUTINEER)).containsExactly("scrutineer");
      assertThat(page(SCRUTINEER, "scrutineer", "endorse"))
          .contains("Joint review with the domestic homicide review", "Domestic Homicide Review")
          .containsPattern("name=\"also\"[^>]*checked");
      FormData agrees = FormData.empty().with("option", "agrees");
      assertThat(form(SCRUTINEER, "scrutineer", "endorse", agrees).commands())
          .as("with the other review unticked")
          .hasSize(1);
      submit(SCRUTINEER, "scrutineer", "endorse", agrees);

      assertThat(view(MANAGER).assessment().reviews())
          .extracting(review -> review.step("scrutineer").orElseThrow().state())
          .containsExactly(StepStatus.State.MET, StepStatus.State.MET);
    }
  }

  private void openBoth() {
    Map<String, Value> facts =
        Map.of(
            "subject", choice("adult"),
            "died", YES,
            "domestic-death", YES,
            "care-leaver", NO,
            "rough-sleeping", NO);
    ReferralCommand.Refer referral =
        new ReferralCommand.Refer(
            "adult-rapid-review", "mkcc", facts, Map.of("reason", TEXT, "line-manager", TEXT));
    reference = demo.refer(MANAGER, referral).reference();
    execute(
        new ReviewCommand.OpenReview(
            "domestic-homicide-rapid-review",
            "tvp",
            Map.of(),
            Map.of("reason", TEXT, "dhr-route", choice("police-notice"), "written-notice", YES)));
  }

  private MeetingView book() {
    List<AgendaCommand.ListItem> items =
        new JointReviews(view(MANAGER), REVIEW, "recommendation")
            .selected(List.of("review-2")).stream()
                .map(review -> new AgendaCommand.ListItem(reference, review, "recommendation"))
                .toList();
    String meeting = demo.book(MANAGER, "lcrp", new AtInstant(demo.clock.instant()), items.get(0));
    return done(demo.casework.meetings().list(MANAGER, "lcrp", meeting, items.subList(1, 2), NOW));
  }

  private void decide(MeetingView meeting) {
    List<Vote> votes =
        List.of(
            aye("david-oyelaran", "council-adults"),
            aye("susan-bright", "health"),
            aye("tom-ferris", "police"));
    for (Vote vote : votes) {
      at(
          meeting,
          new AttendanceCommand.Arrive(
              vote.person(),
              AttendanceClass.MEMBER,
              MeetingMode.IN_ROOM,
              Optional.of(vote.seat())));
    }
    at(meeting, new AttendanceCommand.TakeChair(new PersonId("david-oyelaran")));
    Map<String, Value> adult =
        Map.of("reasons", TEXT, "immediate-learning", TEXT, "good-practice", TEXT);
    Map<String, Value> homicide = new HashMap<>(adult);
    List.of("parallel-reviews", "racial-and-cultural-factors", "scope")
        .forEach(id -> homicide.put(id, TEXT));
    List<MeetingStatus.ItemStanding> items = meeting.status().items();
    at(
        meeting,
        new AgendaCommand.DecideItem(
            items.get(0).item(), "joint-review", adult, votes, Optional.empty()));
    at(
        meeting,
        new AgendaCommand.DecideItem(
            items.get(1).item(), "dhr", homicide, votes, Optional.empty()));
  }

  private static Vote aye(String person, String seat) {
    return new Vote(new PersonId(person), seat, Ballot.AYE);
  }

  private void at(MeetingView meeting, MeetingCommand command) {
    demo.atMeeting(MANAGER, "lcrp", meeting.status().meeting(), command);
  }

  private String page(TenantUser user, String step, String act) {
    FormData initial = form(user, step, act, FormData.empty()).initialData();
    return RenderedPages.html(
        form(user, step, act, initial).flow(NoticePanel::none, List::of).show(initial));
  }

  private void submit(TenantUser user, String step, String act, FormData data) {
    StepForm form = form(user, step, act, form(user, step, act, data).initialData());
    done(demo.casework.cases().executeAll(user, reference, form.commands(), NOW));
  }

  private StepForm form(TenantUser user, String step, String act, FormData data) {
    return StepForm.of(view(user), new StepForm.Target(REVIEW, step, act), data).orElseThrow();
  }

  private List<String> stepsToDo(TenantUser user) {
    CaseView view = view(user);
    return view.tasks().stream()
        .filter(shown -> shown.isToDo(view.assessment().about()))
        .map(shown -> shown.task().step())
        .toList();
  }

  private void execute(CaseCommand command) {
    demo.onCase(MANAGER, reference, command);
  }

  private CaseView view(TenantUser user) {
    return demo.view(user, reference);
  }

  private static TenantUser user(String person) {
    return Values.user("mk-together", person);
  }
}
