package org.candour.web.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.CasePageFixture.policy;
import static org.candour.web.CasePageFixture.templateText;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.html;
import static org.candour.web.TestPageRenderer.refused;
import static org.candour.web.TestPageRenderer.submitted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.work.worklist.ClosedToUnit;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.Roster;
import org.candour.engine.tasks.Task;
import org.candour.web.CasePageFixture;
import org.candour.web.PageEvents;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The pages about people")
class PeoplePagesTest {
  private static final PersonId ANN = new PersonId("ann/1 <b>");
  private static final PersonId BEN = new PersonId("ben");
  private static final LocalDate TODAY = LondonTime.dayOf(CasePageFixture.NOW);
  private static final String NAME = "Ann <script> O'Hara";

  /**
   * Ann holds the first post, used to hold the second and will hold the first seat. Ben's
   * appointment was a mistake.
   */
  private static List<JournalEntry> journal(Framework framework) {
    List<JournalEntry> journal = new ArrayList<>();
    List<String> posts = List.copyOf(framework.posts().keySet());
    add(journal, framework, named(ANN, NAME));
    add(journal, framework, named(BEN, "Ben Field"));
    add(journal, framework, post("a1", ANN, posts.get(0), TODAY.minusDays(9)));
    add(journal, framework, post("a2", ANN, posts.get(1), TODAY.minusDays(9)));
    add(
        journal,
        framework,
        new AppointmentEnded(
            "a2",
            TODAY,
            true,
            AppointmentEnded.Because.MOVED,
            Map.of("reason", new Value.Text("A new <i>post</i>"))));
    seat(framework)
        .ifPresent(seat -> add(journal, framework, appointed("a3", ANN, seat, TODAY.plusDays(9))));
    add(
        journal,
        framework,
        new SampleDrawn(
            "48213377",
            7,
            Optional.of("rapid <b>"),
            TODAY.minusDays(9),
            TODAY,
            3,
            "00ff",
            List.of("T-2026-0001")));
    add(journal, framework, post("a4", BEN, posts.get(0), TODAY));
    add(
        journal,
        framework,
        new Corrected(
            journal.size(),
            Corrected.WITHDRAWN,
            Map.of(Corrected.WITHDRAWN, new Value.YesNo(true))));
    return journal;
  }

  private static Optional<Holding> seat(Framework framework) {
    return framework.bodies().values().stream()
        .map(c -> c.body())
        .flatMap(b -> b.seats().stream().map(s -> (Holding) new HoldsSeat(b.id(), s.id())))
        .findFirst();
  }

  private static JournalEvent named(PersonId person, String name) {
    return new PersonNamed(person, Map.of(PersonNamed.NAME, new Value.Text(name)));
  }

  private static JournalEvent post(String id, PersonId person, String post, LocalDate from) {
    return appointed(id, person, new HoldsPost(post), from);
  }

  private static JournalEvent appointed(
      String id, PersonId person, Holding holding, LocalDate from) {
    return new Appointed(id, person, "agency-1", holding, from, Optional.empty(), Map.of());
  }

  private static void add(List<JournalEntry> journal, Framework framework, JournalEvent event) {
    PageEvents.append(journal, ANN, framework.version(), event, true);
  }

  private static PeopleView view(Framework framework, boolean manages) {
    return view(framework, manages, Optional.empty());
  }

  private static PeopleView view(Framework framework, boolean manages, Optional<Framework> next) {
    Roster roster = PeopleEngine.roster(journal(framework), CasePageFixture.NOW);
    return new PeopleView(
        framework,
        TODAY,
        CasePageFixture.NOW,
        roster,
        PeopleEngine.vacancies(framework, roster.appointments(), TODAY),
        PeopleEngine.vacantPosts(framework, roster.appointments(), TODAY),
        Map.of(ANN.value(), NAME, BEN.value(), "Ben Field"),
        manages,
        manages,
        Map.of(),
        Optional.empty(),
        "tag",
        next);
  }

  private static String render(String template, Caller caller, Object page) {
    return TestPageRenderer.page(
        "people/" + template + ".vm", PeopleUrls.subpage(caller, "People"), page);
  }

  @Test
  void list_everybody_with_current_past_and_future_appointments() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    String html =
        render(
            "people",
            scenes.caller(),
            PeoplePage.of(
                view(scenes.framework, true), UncoveredWorkSection.none(), scenes.caller()));
    assertTrue(html.contains("Ann &lt;script&gt; O&#39;Hara"), html);
    assertTrue(html.contains("Since 7 March 2026"), html);
    assertTrue(html.contains("From 25 March 2026"), html);
    assertTrue(html.contains("People with no current role"), html);
    assertTrue(html.contains("/people/person?who=ann%2F1%20%3Cb%3E"), html);
    assertFalse(html.contains("<script> O"), html);
  }

  @Test
  void show_a_person_and_to_those_who_appoint_what_may_be_done() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    PeopleView view = view(scenes.framework, true);
    String html =
        render(
            "person",
            scenes.caller(),
            PersonPage.of(ANN, view, UncoveredWorkSection.none(), scenes.caller()));
    assertTrue(html.contains("/people/end/a1"), html);
    assertFalse(html.contains("/people/end/a2"), html);
    assertTrue(html.contains("They have moved to a different role"), html);
    assertTrue(html.contains("ann/1 &lt;b&gt;"), html);
    String others =
        render(
            "person",
            scenes.caller(),
            PersonPage.of(
                ANN, view(scenes.framework, false), UncoveredWorkSection.none(), scenes.caller()));
    assertFalse(others.contains("/people/end/"), others);
    assertFalse(others.contains("ann/1 &lt;b&gt;"), others);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sampleOfPartnerships")
  void show_every_seat_of_a_day_with_what_is_vacant(CasePageFixture scenes) {
    PeopleView view = view(scenes.framework, true);
    SeatsPage page = SeatsPage.of(view, scenes.caller());
    String html = render("seats", scenes.caller(), page);
    assertTrue(html.contains("Membership on 16 March 2026"), html);
    assertEquals(
        view.vacancies().stream().mapToInt(v -> v.places()).sum(),
        page.bodies().stream().mapToInt(SeatsPage.BodyPart::vacant).sum());
    assertEquals(view.unheld().size(), page.unheld().size());
    assertTrue(html.contains("/people/invite?what="), html);
    assertFalse(
        render(
                "seats",
                scenes.caller(),
                SeatsPage.of(view(scenes.framework, false), scenes.caller()))
            .contains("/invite"));
    assertEquals(!view.unheld().isEmpty(), html.contains("Roles that every agency must fill"));
  }

  @Test
  void show_the_journal_newest_first_with_names() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    PeopleHistory history =
        new PeopleHistory(view(scenes.framework, true), journal(scenes.framework), List.of(), true);
    PeopleHistoryPage page = PeopleHistoryPage.of(history, scenes.caller());
    String html = render("history", scenes.caller(), page);
    assertTrue(page.events().get(0).formatted().title().endsWith("withdrawn"), html);
    assertTrue(html.contains("Ann &lt;script&gt; O&#39;Hara, role ended: "), html);
    assertTrue(html.contains("A new &lt;i&gt;post&lt;/i&gt;"), html);
    assertTrue(html.contains("Withdrawn in entry"), html);
    assertTrue(html.contains("A sample of 3 of 3 cases chosen for an audit"), html);
    assertTrue(html.contains("of type “rapid &lt;b&gt;”, using the seed 48213377."), html);
    assertFalse(html.contains("T-2026-0001"), html);
  }

  @Test
  void show_no_withheld_number_of_a_sample() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    List<JournalEntry> journal = new ArrayList<>();
    SampleDrawn whole =
        new SampleDrawn("s", 7, Optional.empty(), TODAY, TODAY, 3, "00ff", List.of("T-2026-0001"));
    add(journal, scenes.framework, whole.withholding(List.of()));
    PeopleHistory history =
        new PeopleHistory(view(scenes.framework, true), journal, List.of(), true);
    String html =
        render("history", scenes.caller(), PeopleHistoryPage.of(history, scenes.caller()));
    assertTrue(html.contains("A sample of cases chosen for an audit"), html);
    assertTrue(html.contains("You cannot see the sample size"), html);
    assertFalse(html.contains("0 of 0"), html);
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sampleOfPartnerships")
  void offer_every_role_and_parse_it_back(CasePageFixture scenes) {
    AppointmentOptions choices = new AppointmentOptions(scenes.framework);
    for (var pick : choices.all()) {
      assertTrue(choices.holding(pick.value(), "agency-1").isPresent(), pick.value());
      assertEquals(List.of(pick), choices.search(pick.value()), "by its value");
      assertTrue(choices.search(pick.label()).size() == 1, pick.label());
      assertTrue(choices.search(pick.label().substring(0, 2)).contains(pick), pick.label());
    }
    assertEquals(List.of(), choices.search("zz"));
    assertEquals(List.of(), choices.search(" "));
    assertTrue(choices.holding("post:king", "agency-1").isEmpty());
    assertTrue(choices.holding("", "agency-1").isEmpty());
    assertTrue(choices.holding("seat:attic", "agency-1").isEmpty());
  }

  @Test
  void ask_for_an_agency_only_if_the_role_needs_one() {
    Framework policy = CasePageFixture.policy(CasePageFixture.templateText("children"));
    Caller caller =
        CasePageFixture.of(policy, policy.pathway("rapid-review").orElseThrow())
            .orElseThrow()
            .caller();
    BiFunction<String, String, String> page =
        (words, role) -> {
          AppointmentForm form =
              new AppointmentForm(
                  BEN, view(policy, true), caller, formData("what", words, "which", role));
          return submitted(form.roleFlow(), form.formData());
        };

    assertFalse(
        page.apply("scrutineer", "post:independent-scrutineer").contains("Select their agency"));
    assertTrue(page.apply("contact", "agency").contains("Select their agency"));
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sampleOfPartnerships")
  void ask_for_role_and_dates_then_declarations_then_show_a_preview(CasePageFixture scenes) {
    PeopleView view = view(scenes.framework, true);
    AppointmentForm empty = new AppointmentForm(BEN, view, scenes.caller(), formData("who", "ben"));
    assertEquals("16", empty.startingToday().formData().text("from-day"));
    String form = submitted(empty.roleFlow(), empty.formData());
    assertTrue(form.contains("Enter their role"), form);
    assertTrue(form.contains("Enter the first day"), form);
    for (String post : scenes.framework.posts().keySet()) {
      AppointmentForm appointmentForm =
          new AppointmentForm(
              BEN,
              view,
              scenes.caller(),
              formData("who", "ben", "what", "post:" + post, "agency", "")
                  .with("from", LocalDate.of(2026, 4, 1)));
      assertEquals(
          scenes.framework.requiredDeclarations(new HoldsPost(post)).isEmpty(),
          appointmentForm.checkDeclarations().isEmpty(),
          post);
      String asks =
          html(
              appointmentForm
                  .declarationsFlow()
                  .reject(appointmentForm.formData(), appointmentForm.checkDeclarations()));
      assertTrue(asks.contains("post:" + post), asks);
      String check = render("appoint-check", scenes.caller(), appointmentForm.preview().view());
      assertTrue(check.contains("1 April 2026"), check);
    }
  }

  @Test
  void record_a_time_away_with_or_without_cover_and_end_it() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    PeopleView view = view(scenes.framework, true);
    PersonId person = view.roster().appointment("a1").orElseThrow().appointment().person();
    ContactDetailsForm form = new ContactDetailsForm(person, view, scenes.caller());
    LocalDate first = LocalDate.of(2026, 1, 14);
    FormData dates = FormData.empty().with("from", first).with("until", first.plusDays(3));

    assertThat(form.command(dates.with("away", "yes")).away())
        .contains(new AwayPeriod(Optional.empty(), first, first.plusDays(3)));
    assertThat(form.command(dates.with("away", "yes").with("by", "ben")).away())
        .contains(new AwayPeriod(new PersonId("ben"), first, first.plusDays(3)));
    assertThat(form.command(dates.with("away", "no").with("by", "ben")).away()).isEmpty();
    assertThat(submitted(form.flow(), formData("away", "yes", "telephone", "01632 960 001")))
        .contains("Enter the first day away", "Enter the last day away", "01632 960 001");
  }

  @Test
  void end_at_once_or_with_a_day() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    PeopleView view = view(scenes.framework, true);
    var status = view.roster().appointment("a1").orElseThrow();
    EndAppointmentForm form = new EndAppointmentForm(status, view, scenes.caller());
    assertThat(submitted(form.flow(), FormData.empty())).contains("Select when", "Select why");
    FormData now = formData("when", "now", "because", "left");
    assertEquals(Optional.empty(), form.command(now).until());
    ListedTask due =
        new ListedTask(
            ListedTask.Kind.WORK,
            "Notify",
            "T-7",
            "",
            "",
            "/cases/T-7",
            ListedTask.Timing.of(
                new Task.Due(CasePageFixture.NOW, false, "R-1"), CasePageFixture.NOW));
    UncoveredWorkSection left =
        UncoveredWorkSection.of(
            new ListRows.LeftVacant(List.of("Nobody is <b>."), List.of(due)), scenes.caller());
    String check =
        submitted(
            form.flow()
                .preview(data -> form.preview(data, left, new ClosedToUnit(List.of("T-8"), false))),
            now);
    assertTrue(check.contains("Immediately"), check);
    assertTrue(check.contains("Nobody is &lt;b&gt;."), check);
    assertTrue(check.contains("/cases/T-7\">Notify</a>"), check);
    assertThat(check).contains("locked out", "<li>T-8</li>").doesNotContain("you cannot open");
    ClosedToUnit unnamed = new ClosedToUnit(List.of(), true);
    assertThat(submitted(form.flow().preview(data -> form.preview(data, left, unnamed)), now))
        .contains("at least one case that you cannot open");
    assertThat(
            submitted(
                form.flow()
                    .preview(
                        data -> form.preview(data, UncoveredWorkSection.none(), ClosedToUnit.NONE)),
                now))
        .doesNotContain("These will be left vacant", "locked out");
    FormData day =
        formData("when", "day", "because", "term_over", "reason", "x")
            .with("until", LocalDate.of(2026, 3, 31));
    assertEquals(
        new AppointmentCommand.EndAppointment(
            "a1",
            Optional.of(LocalDate.of(2026, 3, 31)),
            AppointmentEnded.Because.TERM_OVER,
            Optional.of("x")),
        form.command(day));
  }

  @Test
  void say_which_other_roles_end_with_a_leavers_and_which_are_kept() {
    CasePageFixture scenes = CasePageFixture.rapidReview();
    PeopleView view = view(scenes.framework, true);
    var form =
        new EndAppointmentForm(
            view.roster().appointment("a1").orElseThrow(), view, scenes.caller());
    var flow =
        form.flow()
            .preview(data -> form.preview(data, UncoveredWorkSection.none(), ClosedToUnit.NONE));

    assertThat(submitted(flow, formData("when", "now", "because", "left")))
        .containsSubsequence("will end too", "From 25 March 2026")
        .doesNotContain("They keep these roles");
    assertThat(submitted(flow, formData("when", "now", "because", "term_over")))
        .containsSubsequence("They keep these roles", "From 25 March 2026")
        .doesNotContain("will end too");
  }

  @Test
  void add_a_person_once_and_rename_them_after() {
    CasePageFixture scenes = CasePageFixture.any();
    PeopleView view = view(scenes.framework, true);
    PersonNameForm form = new PersonNameForm(view, scenes.caller());
    FormData ben = formData("who", "ben", "name", "Ben");
    assertThat(submitted(form.flow(), ben.with("adding", "yes")))
        .contains("This identifier already belongs to Ben Field");
    assertThat(html(form.flow().show(formData("who", "ben"))))
        .contains("Change the name or email address of Ben Field", "value=\"Ben Field\"");
    assertThat(submitted(form.flow(), formData())).contains("Enter the person");
    assertThat(submitted(form.flow(), ben)).contains("Previous name");
    assertThat(submitted(form.flow(), ben.with("address", "Ben Field, ben@example.org")))
        .contains("Enter an email address in the correct format, like name@example.org");
    assertThat(form.command(ben.with("address", "ben@example.org")).address())
        .contains("ben@example.org");
  }

  @Test
  void offer_a_choice_when_several_roles_match() {
    CasePageFixture scenes = CasePageFixture.any();
    AppointmentForm form =
        new AppointmentForm(
            BEN, view(scenes.framework, true), scenes.caller(), formData("what", "chair"));
    assertThat(submitted(form.roleFlow(), form.formData()))
        .contains("href=\"#which\"", "id=\"which-error\"", "id=\"which-2\"", "value=\"chair\"");
  }

  @Test
  void show_a_reason_at_the_field_it_concerns() {
    CasePageFixture scenes = CasePageFixture.any();
    PeopleView view = view(scenes.framework, true);
    AppointmentForm form = new AppointmentForm(BEN, view, scenes.caller(), formData("who", "ben"));
    FieldError seat = form.atControl(Reason.integrity("seat", "It is full."));
    assertEquals("what", seat.control());
    assertEquals("from", form.atControl(Reason.integrity("from", "No version.")).control());
    assertEquals("", form.atControl(Reason.authority("Nobody appoints themself.")).control());
    assertThat(
            refused(
                new PersonNameForm(view, scenes.caller()).flow(),
                formData("who", "cy", "name", "Cy", "stage", "send"),
                Reason.input("person", "No spaces.")))
        .contains("<a href=\"#who\">No spaces.</a>");
  }

  @Test
  void withdraw_an_entry_with_what_was_wrong() {
    CasePageFixture scenes = CasePageFixture.any();
    WithdrawAppointmentController.View page =
        new WithdrawAppointmentController.View("Ben appointed: Post", "Entry 3", false, "/x", "/y");
    assertTrue(render("withdraw", scenes.caller(), page).contains("treated as never held"));
  }

  @Test
  void invite_to_a_role_of_an_approved_version_from_the_day_that_it_starts() {
    CasePageFixture scenes = CasePageFixture.all().iterator().next();
    Framework next =
        policy(
            templateText("children")
                .replace("\nposts:\n", "\nposts:\n  zed: { name: Zonal Detective }\n")
                .replaceFirst("in force from: .*", "in force from: 2099-03-02"));
    Function<String, AppointmentForm> startingIn =
        year ->
            new AppointmentForm(
                BEN,
                view(scenes.framework, true, Optional.of(next)),
                scenes.caller(),
                formData("what", "Zonal Detective", "agency", "council")
                    .with("from", LocalDate.parse(year + "-03-02")));

    AppointmentForm inTime = startingIn.apply("2099");
    assertEquals(200, inTime.roleFlow().ifValid(inTime.formData(), inTime::show).getStatus());
    AppointmentForm early = startingIn.apply("2098");
    assertThat(submitted(early.roleFlow(), early.formData()))
        .contains("Enter 2 March 2099 or later");
  }
}
