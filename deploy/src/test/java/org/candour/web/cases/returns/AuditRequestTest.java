package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.words;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.demo.DemoFixture;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The request for a case file audit's forms")
class AuditRequestTest {

  private static final TenantUser UNIT =
      new TenantUser(new PartnershipId("dudley"), new PersonId("angela-dunn"));
  private static final LocalDate EARLIER = LocalDate.of(2026, 6, 17);

  @Test
  void takes_a_date_before_the_deadline_of_the_whole_audit() {
    try (DemoFixture demo = DemoFixture.withPeople("dudley")) {
      String audit = open(demo);

      CaseView before = demo.view(UNIT, audit);
      RequestTarget target =
          RequestTarget.of(before, before.assessment().matter().orElseThrow(), "returns");
      assertThat(target.takesDueDate()).isTrue();
      assertThat(target.dueDate().orElseThrow()).isAfter(EARLIER);

      done(
          demo.casework
              .returnRequests()
              .execute(
                  UNIT,
                  audit,
                  new ReturnRequestCommand.RequestReturns(
                      "review-1",
                      "returns",
                      Set.of("housing"),
                      List.of(),
                      Map.of(),
                      Map.of(),
                      Optional.empty(),
                      Optional.of(EARLIER),
                      Map.of(),
                      Map.of(),
                      true),
                  CommandOptions.now()));

      Assessment after = demo.view(UNIT, audit).assessment();
      assertThat(AgencyReturn.find(after, "review-1", "returns", "housing"))
          .flatMap(AgencyReturn::dueDate)
          .contains(EARLIER);
    }
  }

  private static String open(DemoFixture demo) {
    TenantUser lead = new TenantUser(UNIT.partnership(), new PersonId("malik-rowe"));
    Value text = words("Invented.");
    String audit =
        demo.openMatter(
            lead,
            "multi-agency-audit",
            Map.of(
                "title",
                text,
                "audit-of",
                choice("child"),
                "scope",
                text,
                "timescale",
                text,
                "deadline",
                date(EARLIER.plusMonths(2))));
    var subject =
        new AuditCommand.RecordAuditSubject(Optional.empty(), "Child One", Optional.empty(), "");
    done(demo.casework.audits().execute(lead, audit, subject, CommandOptions.now()));
    return audit;
  }
}
