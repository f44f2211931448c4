package org.candour.application.people.organisations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.people.organisations.DirectoryFixture.contact;
import static org.candour.application.people.organisations.DirectoryFixture.refusedFields;
import static org.candour.application.people.organisations.DirectoryFixture.school;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.cases.returns.RequestReceipt;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.crypto.Secret;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.people.InvitationAcceptance;
import org.candour.application.reporting.late.LateItem;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@OnDatabase
@DisplayName("Requesting and chasing returns")
class ReturnRequestsTest {
  private static ReturnRequestCommand request(
      Set<String> agencies,
      List<ReturnRequestCommand.NewOrganisation> organisations,
      boolean mailServer) {
    return new ReturnRequestCommand.RequestReturns(
        "review-1",
        "returns",
        agencies,
        organisations,
        Map.of(),
        Map.of(),
        Optional.of("Look at March."),
        Optional.empty(),
        Map.of(),
        Map.of(),
        mailServer);
  }

  private static ReturnRequestCommand chase(
      String agency, Map<String, NewContact> contacts, boolean mailServer) {
    return new ReturnRequestCommand.ChaseReturns(
        "review-1", "returns", Set.of(agency), contacts, mailServer);
  }

  private static List<ReturnRequestCommand.NewOrganisation> newSchool(
      String name, NewContact contact) {
    return List.of(
        new ReturnRequestCommand.NewOrganisation(school(name, ""), Optional.of(contact)));
  }

  private static Outcome<Optional<RequestReceipt>> execute(
      DirectoryFixture unit, String reference, ReturnRequestCommand command) {
    return unit.casework()
        .returnRequests()
        .execute(unit.user("ann"), reference, command, CommandOptions.now());
  }

  private static RequestReceipt send(
      DirectoryFixture unit, String reference, ReturnRequestCommand command) {
    return done(execute(unit, reference, command)).orElseThrow();
  }

  private static StepStatus.State state(DirectoryFixture unit, String reference, String step) {
    return unit.view("ann", reference)
        .assessment()
        .review("review-1")
        .orElseThrow()
        .step(step)
        .orElseThrow()
        .state();
  }

  @Test
  void completes_the_request_step_and_reports_exactly_the_emails_that_go_out(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String hill =
        done(unit.add(
                new OrganisationDetails(
                    "schools",
                    "Hill School",
                    "",
                    Optional.of("office@hill.example"),
                    Optional.empty())))
            .organisation();
    String reference = unit.refer("ann", "council");

    RequestReceipt receipt =
        send(
            unit,
            reference,
            request(Set.of(mill, hill, "police"), newSchool("Weir School", contact("sam")), true));

    assertThat(state(unit, reference, "request")).isEqualTo(StepStatus.State.MET);
    assertThat(receipt.deliveries())
        .extracting(
            RequestReceipt.Delivery::name,
            RequestReceipt.Delivery::emailed,
            RequestReceipt.Delivery::invited,
            RequestReceipt.Delivery::reached)
        .containsExactly(
            tuple("Hill School", List.of(), List.of(), true),
            tuple("Mill School", List.of("jo"), List.of(), true),
            tuple("Northshire Police", List.of(), List.of(), false),
            tuple("Weir School", List.of(), List.of("sam"), true));
    assertThat(unit.mails())
        .extracting(RenderedMail::address)
        .containsExactlyInAnyOrder(
            "office@hill.example", "jo@school.example", "sam@school.example");
  }

  @Test
  void sends_a_newcomer_the_request_and_its_reminders_with_a_joining_link(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String reference = unit.refer("ann", "council");
    String weir =
        send(unit, reference, request(Set.of(), newSchool("Weir School", contact("sam")), true))
            .deliveries()
            .get(0)
            .agency();
    RenderedMail first = unit.mails().get(0);
    assertThat(first.subject()).startsWith("Action needed by ").contains(reference);
    assertThat(first.opening().get(0)).contains("Weir School", "secure your records");
    assertThat(first.joinPath()).isPresent();

    Instant due =
        LondonTime.startOf(first.items().get(0).due().orElseThrow()).plus(Duration.ofHours(9));
    DirectoryFixture chased = new DirectoryFixture(db, due.minus(Duration.ofDays(2)));
    send(chased, reference, chase(weir, Map.of(), true));
    assertThat(chased.mails())
        .extracting(RenderedMail::subject)
        .containsExactly("Reminder: " + first.subject());

    DirectoryFixture late = new DirectoryFixture(db, due.plus(Duration.ofDays(1)));
    late.casework().reminders().enqueue(db.here());
    RenderedMail overdue = late.mails().get(0);
    assertThat(overdue.subject()).startsWith("Overdue: your return was due");
    assertThat(overdue.joinPath()).isPresent();
    late.casework().reminders().enqueue(db.here());
    assertThat(late.mails()).isEmpty();
  }

  private static ReturnRequestCommand requestBy(Set<String> agencies, Optional<LocalDate> day) {
    return new ReturnRequestCommand.RequestReturns(
        "review-1",
        "returns",
        agencies,
        List.of(),
        Map.of(),
        Map.of(),
        Optional.of("Look at March."),
        day,
        Map.of(),
        Map.of(),
        true);
  }

  @ParameterizedTest(name = "mail server: {0}, contact added {1} days after the due date")
  @CsvSource({"true, , false", "true, 1, false", "true, 0, true", "false, , true"})
  void an_agency_is_late_unless_its_request_is_known_to_have_reached_no_one_in_time(
      boolean mailServer, @Nullable Integer contactAdded, boolean agencyIsLate, TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String reference = unit.refer("ann", "council");
    send(unit, reference, request(Set.of("police"), List.of(), mailServer));
    LocalDate due = owed(unit, reference, "police").dueDate().orElseThrow();
    if (contactAdded != null) {
      send(
          new DirectoryFixture(db, LondonTime.startOf(due.plusDays(contactAdded))),
          reference,
          chase("police", Map.of("police", contact("pat")), true));
    }

    DirectoryFixture late = new DirectoryFixture(db, LondonTime.endOf(due.plusDays(2)));
    TenantUser ann = late.user("ann");
    String owner = agencyIsLate ? "Northshire Police" : late.framework().businessUnitName();
    assertThat(late.casework().late().list(ann).orElseThrow().items().get(0).tasks())
        .filteredOn(task -> task.first().equals(Optional.of(due)))
        .extracting(LateItem.Line::owner)
        .contains(owner)
        .matches(owners -> owners.contains("Northshire Police") == agencyIsLate);
    String paper = done(late.casework().boardOverview().paperWith(ann, "")).toString();
    assertThat(paper).contains("Of 1 agency return that came in or fell due, 1 was late");
    assertThat(paper.contains("waiting for a return from Northshire Police"))
        .isEqualTo(agencyIsLate);
    assertThat(paper.substring(paper.indexOf("Late or never sent")).contains("Northshire Police"))
        .isEqualTo(agencyIsLate);
  }

  @Test
  void an_agency_that_the_business_unit_asked_itself_is_late_once_that_entry_is_withdrawn(
      TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String reference = unit.refer("ann", "council");
    send(unit, reference, request(Set.of("police"), List.of(), true));
    LocalDate due = owed(unit, reference, "police").dueDate().orElseThrow();
    var history = unit.view("ann", reference).history();

    done(
        unit.casework()
            .cases()
            .execute(
                unit.user("ann"),
                reference,
                Commands.withdraw(history.get(history.size() - 1).sequence()),
                new CommandOptions(
                    EntryBasis.ACT,
                    Optional.empty(),
                    Optional.of("Asked by telephone."),
                    Optional.empty(),
                    Optional.empty())));

    DirectoryFixture late = new DirectoryFixture(db, LondonTime.endOf(due.plusDays(2)));
    assertThat(late.casework().late().list(late.user("ann")).orElseThrow().items().get(0).tasks())
        .extracting(LateItem.Line::owner)
        .contains("Northshire Police");
  }

  private static AgencyReturn owed(DirectoryFixture unit, String reference, String agency) {
    return AgencyReturn.find(
            unit.view("ann", reference).assessment(), "review-1", "returns", agency)
        .orElseThrow();
  }

  @Test
  void after_the_policys_date_needs_a_date_that_binds_only_those_first_asked(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String reference = unit.refer("ann", "council");
    send(unit, reference, requestBy(Set.of("police"), Optional.empty()));
    LocalDate policy = owed(unit, reference, "police").dueDate().orElseThrow();
    LocalDate given = policy.plusDays(7);
    DirectoryFixture late =
        new DirectoryFixture(db, LondonTime.endOf(policy).plus(Duration.ofHours(9)));
    var clock =
        late.view("ann", reference).assessment().reviews().get(0).due().stream()
            .filter(due -> !due.responsibleParty().equals("agency:" + mill))
            .toList();

    assertThat(execute(late, reference, requestBy(Set.of(mill), Optional.empty())))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(execute(late, reference, requestBy(Set.of("police"), Optional.of(given))))
        .isInstanceOf(Outcome.Refused.class);
    send(late, reference, requestBy(Set.of(mill, "police"), Optional.of(given)));

    assertThat(late.mails())
        .filteredOn(mail -> mail.address().equals("jo@school.example"))
        .singleElement()
        .satisfies(mail -> assertThat(mail.items().get(0).due()).contains(given));
    assertThat(owed(late, reference, mill).status()).isEqualTo(AgencyReturn.Status.OUTSTANDING);
    assertThat(owed(late, reference, "police").status())
        .isEqualTo(AgencyReturn.Status.NOT_RECEIVED);
    assertThat(late.view("ann", reference).assessment().reviews().get(0).due()).containsAll(clock);

    DirectoryFixture missed =
        new DirectoryFixture(db, LondonTime.endOf(given).plus(Duration.ofHours(9)));
    missed.casework().reminders().enqueue(db.here());
    assertThat(missed.mails())
        .filteredOn(mail -> mail.address().equals("jo@school.example"))
        .anyMatch(mail -> mail.subject().startsWith("Overdue"));
    assertThat(owed(missed, reference, mill).status()).isEqualTo(AgencyReturn.Status.NOT_RECEIVED);
  }

  @Test
  void keeps_a_newcomers_link_open_for_two_weeks_after_the_due_date(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    send(
        unit,
        unit.refer("ann", "council"),
        request(Set.of(), newSchool("Weir School", contact("sam")), true));
    RenderedMail mail = unit.mails().get(0);
    String path = mail.joinPath().orElseThrow();
    Secret secret = Secret.of(path.substring(path.lastIndexOf('/') + 1)).orElseThrow();
    Instant end = LondonTime.endOf(mail.items().get(0).due().orElseThrow().plusDays(14));

    InvitedPerson sam =
        unit.casework()
            .people()
            .view(unit.user("ann"), Optional.empty())
            .orElseThrow()
            .roster()
            .invited()
            .values()
            .iterator()
            .next();
    assertThat(sam.until()).isBetween(end.minusSeconds(1), end);
    assertThat(sam.extendedTo(Instant.MAX).until()).isBefore(sam.since().plus(Duration.ofDays(91)));
    assertThat(
            new DirectoryFixture(db, end).casework().invitationAcceptance().find(db.here(), secret))
        .map(InvitationAcceptance.Found::status)
        .contains(InvitationAcceptance.LinkStatus.ENDED);
    new DirectoryFixture(db, end.minusSeconds(60))
        .accept("sam", new IssuedInvitationLink(db.here(), "sam", secret, end));
  }

  @Test
  void tells_an_invitee_only_of_requests_that_will_open_for_them(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String reference = unit.refer("ann", "council");
    send(unit, reference, request(Set.of(mill), List.of(), true));
    unit.mails();
    done(
        unit.execute(
            "ann",
            new OrganisationCommand.AddOrganisation(
                school("Weir School", ""), Optional.of(contact("sam")), false)));
    assertThat(unit.mails())
        .extracting(RenderedMail::subject)
        .singleElement()
        .asString()
        .startsWith("Set up your account");
  }

  @Test
  void hands_over_a_link_that_leads_to_the_request_if_there_is_no_mail_server(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String reference = unit.refer("ann", "council");

    RequestReceipt receipt =
        send(unit, reference, request(Set.of(), newSchool("Weir School", contact("sam")), false));
    unit.accept("sam", receipt.links().get(0));

    assertThat(receipt.emailsSent()).isFalse();
    assertThat(receipt.deliveries())
        .noneMatch(RequestReceipt.Delivery::reached)
        .noneMatch(RequestReceipt.Delivery::inviteeNeedsAccess);
    ReturnLocator locator =
        new ReturnLocator(reference, "review-1", "returns", receipt.deliveries().get(0).agency());
    assertThat(unit.casework().returns().view(unit.user("sam"), locator).flatMap(ReturnView::text))
        .contains("Look at March.");
  }

  @Test
  void leaves_nothing_behind_when_any_part_is_refused(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String reference = unit.refer("ann", "council");

    assertThat(
            refusedFields(
                execute(
                    unit,
                    reference,
                    request(Set.of("unknown"), newSchool("Weir School", contact("sam")), true))))
        .containsExactly("agencies");
    assertThat(
            refusedFields(
                execute(
                    unit,
                    reference,
                    request(
                        Set.of("police"),
                        newSchool("Weir School", new NewContact("Sam", "sam", Optional.empty())),
                        true))))
        .containsExactly("organisations[0].contact.address");
    assertThat(unit.directory().organisations()).isEmpty();
    assertThat(state(unit, reference, "request")).isEqualTo(StepStatus.State.OPEN);
    assertThat(unit.mails()).isEmpty();
  }

  @Test
  void still_accepts_the_step_being_recorded_separately(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String reference = unit.refer("ann", "council");
    unit.onCase(
        reference,
        new AgencyCommand.AskAgencies(
            "review-1", "returns", Set.of("police"), Map.of(), Optional.empty(), Map.of()));
    unit.onCase(reference, DirectoryFixture.RECORD_REQUEST);

    assertThat(send(unit, reference, request(Set.of("icb"), List.of(), true)).deliveries())
        .extracting(RequestReceipt.Delivery::agency)
        .containsExactly("icb");
  }

  @Test
  void asks_for_an_address_rather_than_claiming_a_reminder(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String reference = unit.refer("ann", "council");
    send(unit, reference, request(Set.of("police"), List.of(), true));

    assertThat(refusedFields(execute(unit, reference, chase("police", Map.of(), true))))
        .containsExactly("newContacts.police.address");
    assertThat(
            send(unit, reference, chase("police", Map.of("police", contact("pat")), true))
                .deliveries()
                .get(0)
                .invited())
        .containsExactly("pat");
    assertThat(unit.mails())
        .extracting(RenderedMail::address)
        .containsExactly("pat@school.example");

    send(unit, reference, chase("police", Map.of(), true));
    assertThat(unit.mails())
        .singleElement()
        .satisfies(mail -> assertThat(mail.joinPath()).isPresent());
  }

  @Test
  void is_for_the_business_unit_alone(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String reference = unit.refer("jo", mill);

    assertThat(
            unit.casework()
                .returnRequests()
                .execute(
                    unit.user("jo"),
                    reference,
                    request(Set.of("police"), List.of(), true),
                    CommandOptions.now()))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(unit.casework().returnRequests().respondents(unit.user("jo"), reference)).isEmpty();
  }
}
