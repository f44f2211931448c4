package org.candour.web.work.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.refusal;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.user;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.work.log.LogItem;
import org.candour.application.work.log.LogService;
import org.candour.application.work.waiting.ChaseReceipt;
import org.candour.application.work.waiting.TaskContact;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.application.work.waiting.WaitingList;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.LearningFixture;
import org.candour.document.read.table.TableReader;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.time.OnDate;
import org.candour.engine.tasks.Chase;
import org.candour.engine.tasks.Task;
import org.candour.web.cases.AgencyRequestCard;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Waiting for others, in the demo")
class WaitingTest {
  private static final TenantUser GRACE = user("mk-together", "grace-adeyemi");

  private final LearningFixture demo = new LearningFixture();

  @BeforeEach
  void open() {
    demo.openWithCases(GRACE);
  }

  @AfterEach
  void close() {
    demo.close();
  }

  private WaitingList list(boolean all) {
    return demo.casework.waiting().list(GRACE, all, 1).orElseThrow();
  }

  private WaitingItem first(Predicate<WaitingItem> wanted) {
    return list(true).page().rows().stream().filter(wanted).findFirst().orElseThrow();
  }

  private WaitingItem again(WaitingItem item) {
    return first(other -> other.id().equals(item.id()));
  }

  private Outcome<Optional<ChaseReceipt>> run(ChaseCommand command) {
    return demo.casework.waiting().execute(GRACE, command, CommandOptions.now());
  }

  private static ChaseCommand remind(WaitingItem... items) {
    return new ChaseCommand.RemindOfTasks(Stream.of(items).map(WaitingItem::id).toList(), true);
  }

  private static ChaseCommand call(String text, LocalDate promised, WaitingItem item) {
    return call(Map.of(item.row().reference(), text), Optional.of(promised), item);
  }

  private static ChaseCommand call(
      Map<String, String> said, Optional<LocalDate> promised, WaitingItem... items) {
    return new ChaseCommand.RecordCall(
        Stream.of(items).map(WaitingItem::id).toList(), "", said, promised);
  }

  private List<LogItem> log(TenantUser reader, WaitingItem item) {
    return new LogService(demo.store, demo.cache, demo.clock, LearningFixture.STORAGE)
        .view(reader, item.row().reference())
        .orElseThrow()
        .items();
  }

  private void setAddress(WaitingItem item, boolean has) {
    TaskContact contact = item.contact().orElseThrow();
    var name =
        new PersonCommand.NamePerson(
            contact.person(),
            contact.name(),
            Optional.of(has ? contact.person().value() + "@example.org" : ""));
    done(demo.casework.people().execute(GRACE, name, CommandOptions.now()));
  }

  private String html(boolean all) {
    WaitingList list = list(all);
    return RenderedPages.render(
        "waiting/waiting.vm",
        Page.of(list.caller(), MenuSection.WORK, "Waiting for others"),
        WaitingPage.of(list));
  }

  @Test
  void shows_the_unit_alone_what_is_late_first_with_its_contact_and_promise() {
    assertThat(html(false))
        .containsSubsequence(
            "Harbourlight Care (fictional)",
            "Petra Wynne",
            "Brief care co-ordinators",
            "Overdue",
            "Called",
            "Promised for",
            "Send a reminder",
            "Record a call",
            "Not chased");
    assertThat(list(false).page().rows())
        .hasSize((int) list(false).soon())
        .allMatch(item -> !item.task().lastDay().orElseThrow().isAfter(list(false).until()))
        .filteredOn(item -> item.row().overdue())
        .hasSize((int) list(false).overdue());
    assertThat(list(true).page().rows())
        .hasSize((int) list(true).total())
        .hasSizeGreaterThan((int) list(false).soon());
    assertThat(demo.casework.waiting().list(GRACE, true, 2).orElseThrow().page().rows()).isEmpty();

    for (String person : List.of("susan-bright", "imran-qureshi", "petra-wynne")) {
      TenantUser outsider = user("mk-together", person);
      assertThat(demo.casework.waiting().list(outsider, true, 1)).isEmpty();
      assertThat(
              refusal(
                  demo.casework
                      .waiting()
                      .execute(outsider, remind(first(any -> true)), CommandOptions.now())))
          .contains("Only the business unit");
    }

    demo.waitDays(10);
    assertThat(html(false)).contains(", not received");
  }

  @Test
  void emails_a_reminder_of_each_kind_of_task_and_marks_it_as_chased() {
    demo.projectDuties(GRACE.partnership());
    Map<String, WaitingItem> kinds = new TreeMap<>();
    list(true).page().rows().stream()
        .filter(item -> item.contact().isPresent())
        .forEach(
            item ->
                kinds.putIfAbsent(item.row().details().source() + " " + item.task().kind(), item));
    assertThat(kinds)
        .containsKeys("ACTION DO", "CASE RETURN", "CASE ANSWER_REQUEST", "RECURRING DO");
    kinds.values().forEach(item -> setAddress(item, true));
    demo.emails(GRACE);

    kinds.forEach(
        (kind, item) -> {
          assertThat(done(run(remind(item))).orElseThrow().emailed()).as(kind).contains(item.who());
          assertThat(demo.emails(GRACE))
              .as(kind)
              .map(RenderedMail::person)
              .contains(item.contact().orElseThrow().person());
          assertThat(again(item).chase().map(Chase::day)).as(kind).contains(demo.today());
        });
  }

  @Test
  void a_reminder_asks_for_late_work_by_its_promised_date_until_that_has_passed() {
    demo.waitDays(30);
    List<WaitingItem> late =
        Stream.<Predicate<WaitingItem>>of(
                WaitingItem::isAction, item -> item.task().kind() == Task.Kind.RETURN)
            .map(
                kind -> first(kind.and(item -> item.row().overdue() && item.contact().isPresent())))
            .toList();
    for (WaitingItem item : late) {
      setAddress(item, true);
      done(run(call("Tomorrow.", demo.today().plusDays(1), item)));
      assertThat(reminderOf(item)).contains("as promised").doesNotContain("it today");
    }
    demo.waitDays(2);
    for (WaitingItem item : late) {
      assertThat(reminderOf(item)).contains("it today").doesNotContain("as promised");
    }
  }

  @Test
  void the_request_card_and_letter_ask_for_a_late_return_by_the_date_in_its_reminder() {
    demo.waitDays(30);
    WaitingItem item =
        first(
            each ->
                each.task().kind() == Task.Kind.RETURN
                    && each.row().overdue()
                    && each.contact().isPresent());
    assertThat(cardAndLetter(item)).allMatch(text -> text.contains("send it today."));

    LocalDate promised = demo.today().plusDays(1);
    done(run(call("Tomorrow.", promised, item)));
    String day = promised.format(DateTimeFormatter.ofPattern("d MMMM", Locale.UK));
    assertThat(cardAndLetter(item))
        .allSatisfy(
            text ->
                assertThat(text)
                    .containsPattern("send it by [^.]*" + day + "[^.]*, as promised\\.")
                    .doesNotContain("it today", "Tomorrow."));

    demo.waitDays(2);
    assertThat(cardAndLetter(item)).allMatch(text -> text.contains("send it today."));
  }

  private List<String> cardAndLetter(WaitingItem item) {
    var contact = new TenantUser(GRACE.partnership(), item.contact().orElseThrow().person());
    ReturnLocator owed =
        AgencyRequestCard.outstanding(demo.view(contact, item.row().reference())).get(0);
    return List.of(
        AgencyRequestCard.of(demo.casework.returns().view(contact, owed).orElseThrow()).toString(),
        demo.casework.letters().request(GRACE, owed).orElseThrow().toString());
  }

  private String reminderOf(WaitingItem item) {
    demo.emails(GRACE);
    done(run(remind(item)));
    return demo.emails(GRACE).stream().map(RenderedMail::items).toList().toString();
  }

  @Test
  void says_who_has_no_email_address_and_leaves_their_task_unchased() {
    WaitingItem unreachable = first(item -> item.isAction() && item.who().equals("Nina Calloway"));
    WaitingItem reachable = first(item -> item.task().kind() == Task.Kind.ANSWER_REQUEST);
    setAddress(unreachable, false);
    setAddress(reachable, true);

    assertThat(refusal(run(remind(unreachable)))).contains("no email address for Nina Calloway");
    assertThat(done(run(remind(unreachable, reachable))))
        .contains(new ChaseReceipt(1, List.of(reachable.who()), List.of("Nina Calloway")));
    assertThat(again(unreachable).chase()).isEmpty();
    assertThat(html(true)).containsSubsequence("Nina Calloway", "No email address");
  }

  @Test
  void puts_in_each_log_only_what_was_said_of_its_case_and_refuses_a_past_promise() {
    WaitingItem one = first(item -> item.task().kind() == Task.Kind.RETURN);
    WaitingItem other = first(item -> item.task().kind() == Task.Kind.ANSWER_REQUEST);

    Map<String, String> said =
        Map.of(one.row().reference(), "Zanzibar", other.row().reference(), "Quito");
    Optional<LocalDate> today = Optional.of(demo.today());

    assertThat(refusal(run(call(said, today, one)))).contains("selected no task in it");
    assertThat(refusal(run(call(said, Optional.of(demo.today().minusDays(1)), one, other))))
        .contains("promised date must be today or in the future");
    assertThat(refusal(run(call(" ", demo.today(), one)))).contains("Enter what was said");
    assertThat(refusal(run(new ChaseCommand.RemindOfTasks(List.of(one.id() + "0"), true))))
        .contains("no longer outstanding");
    assertThat(log(GRACE, one)).noneMatch(entry -> entry.text().equals("Zanzibar"));

    done(run(call(said, today, one, other)));
    for (WaitingItem item : List.of(one, other)) {
      assertThat(log(GRACE, item))
          .filteredOn(entry -> said.containsValue(entry.text()))
          .map(entry -> entry.with() + ": " + entry.text())
          .containsExactly(item.who() + ": " + said.get(item.row().reference()));
      assertThat(log(user("mk-together", "imran-qureshi"), item))
          .noneMatch(entry -> said.containsValue(entry.text()));
      assertThat(again(item).chase().flatMap(Chase::promised)).contains(demo.today());
    }

    demo.onCase(
        GRACE,
        one.row().reference(),
        withdrawEntry(log(GRACE, one).get(0).sequence().orElseThrow()));
    assertThat(again(one).chase()).as("after the call is withdrawn").isEmpty();
  }

  @Test
  void keeps_a_promise_through_a_reminder_but_not_through_a_call_that_takes_it_back() {
    WaitingItem item = first(any -> any.task().kind() == Task.Kind.RETURN);
    setAddress(item, true);
    done(run(call("Tomorrow.", demo.today().plusDays(1), item)));

    done(run(remind(item)));
    assertThat(again(item).chase().flatMap(Chase::promised)).contains(demo.today().plusDays(1));

    done(run(call(Map.of(item.row().reference(), "She cannot now."), Optional.empty(), item)));
    assertThat(again(item).chase().orElseThrow().promised()).isEmpty();
  }

  @Test
  void offers_a_call_to_an_organisation_that_has_only_a_main_number() {
    WaitingItem owed = first(any -> any.task().kind() == Task.Kind.RETURN);
    WaitingItem nursery =
        new WaitingItem(
            owed.row(),
            "Larch Nursery",
            Optional.of("01632 960 001"),
            Optional.empty(),
            Optional.empty(),
            "",
            false);

    WaitingRow row =
        WaitingRow.of(List.of(nursery), list(true).caller(), list(true).now(), "").get(0);

    assertThat(row.telephone()).map(Link::text).containsExactly("01632 960 001");
    assertThat(row.controls())
        .map(WaitingRow.Control::text)
        .containsExactly("Add a contact", "Record a call");
  }

  @Test
  void lists_promised_work_below_other_late_work_until_its_date() {
    demo.waitDays(30);
    WaitingItem oldest = first(item -> !item.row().reference().isEmpty());
    List<WaitingItem> before = list(false).page().rows();
    done(run(call("Next week.", demo.today().plusDays(1), oldest)));

    assertThat(list(false).page().rows().stream().filter(item -> item.row().overdue()))
        .last()
        .extracting(WaitingItem::id)
        .isEqualTo(oldest.id());
    demo.waitDays(2);
    assertThat(list(false).page().rows().get(before.indexOf(oldest)).id()).isEqualTo(oldest.id());
  }

  @Test
  void keeps_a_promise_but_no_words_for_a_task_that_has_no_case() {
    demo.projectDuties(GRACE.partnership());
    WaitingItem duty = first(item -> item.row().isFrom(ListedTask.Source.RECURRING));

    assertThat(refusal(run(call("Soon.", demo.today(), duty)))).contains("no log to keep");
    assertThat(refusal(run(call("", demo.today().minusDays(1), duty)))).contains("promised date");
    done(run(call("", demo.today(), duty)));

    assertThat(again(duty).chase())
        .contains(new Chase(demo.today(), "grace-adeyemi", true, Optional.of(demo.today())));
  }

  @Test
  void lists_an_imported_action_and_reminds_its_agency_without_its_words() throws Exception {
    String plan =
        """
        Review,Recommendation,Action,Agency,Due date,Status
        OLD 1,,Check the fridge.,org-2,1/3/2026,Not started
        OLD 1,,Revise the rota.,All agencies,TBC,Not started
        """;
    String review = "Ref,Type,Referred\nOLD 1,child-rapid-review,14/1/2026";
    done(
        demo.casework
            .history()
            .importer(GRACE, HistoryContents.REVIEWS)
            .orElseThrow()
            .confirm(
                TableReader.read(review.getBytes(StandardCharsets.UTF_8)), ImportChoices.NONE));
    long overdue = list(false).overdue();
    done(
        demo.casework
            .history()
            .importer(GRACE, HistoryContents.ACTIONS)
            .orElseThrow()
            .confirm(
                TableReader.read(plan.getBytes(StandardCharsets.UTF_8)),
                ImportChoices.NONE,
                Optional.of("")));
    WaitingItem owed = first(item -> item.row().name().equals("Check the fridge."));
    setAddress(owed, true);
    demo.emails(GRACE);

    assertThat(list(false).overdue()).isEqualTo(overdue + 1);
    done(run(remind(owed)));
    assertThat(demo.emails(GRACE))
        .singleElement()
        .asString()
        .contains("Sunil Mehra", "an action from an earlier review")
        .doesNotContain("fridge");
    assertThat(again(owed).chase()).isPresent();
    assertThat(html(true)).containsSubsequence("No contact", "Revise the rota.", "Add a contact");
    assertThat(html(false)).doesNotContain("Revise the rota.");
  }

  private static ChaseCommand callOn(LocalDate day, LocalDate promised, WaitingItem item) {
    String reference = item.row().reference();
    return new ChaseCommand.RecordCall(
        List.of(item.id()),
        "",
        Optional.of(day),
        Map.of(reference, reference.isEmpty() ? "" : "Zanzibar"),
        Optional.of(promised));
  }

  @Test
  void dates_a_call_that_is_recorded_late_and_lets_a_later_call_keep_its_promise() {
    demo.waitDays(3);
    demo.projectDuties(GRACE.partnership());
    LocalDate today = demo.today();
    WaitingItem owed = first(item -> item.task().kind() == Task.Kind.RETURN);
    WaitingItem duty = first(item -> item.row().isFrom(ListedTask.Source.RECURRING));

    for (WaitingItem item : List.of(owed, duty)) {
      assertThat(refusal(run(callOn(today.plusDays(1), today, item))))
          .contains("today or in the past");
      done(run(callOn(today.minusDays(1), today.plusDays(5), item)));
      done(run(callOn(today.minusDays(2), today, item)));

      assertThat(again(item).chase())
          .contains(
              new Chase(today.minusDays(1), "grace-adeyemi", true, Optional.of(today.plusDays(5))));
    }
    assertThat(refusal(run(callOn(owed.task().timing().since().minusDays(1), today, owed))))
        .contains("when the task began");
    List<LogItem> calls =
        log(GRACE, owed).stream().filter(entry -> entry.text().equals("Zanzibar")).toList();
    assertThat(calls).map(LogItem::day).containsExactly(today.minusDays(1), today.minusDays(2));

    demo.onCase(
        GRACE,
        owed.row().reference(),
        new CorrectionCommand.Correct(
            calls.get(0).sequence().orElseThrow(),
            LogEvent.DAY,
            new Value.Moment(new OnDate(today))));
    assertThat(again(owed).chase().map(Chase::day)).as("after a correction").contains(today);
  }
}
