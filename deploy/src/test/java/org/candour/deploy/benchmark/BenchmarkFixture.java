package org.candour.deploy.benchmark;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.AccessScope;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;

/** The user, referral and access of the benchmarks that call the demo's services directly. */
final class BenchmarkFixture {
  static final String MODEL = "mk-together";
  private static final PersonId PERSON = new PersonId("grace-adeyemi");

  private BenchmarkFixture() {}

  /**
   * Returns the access scope whose lists are measured: a business unit member, who can access every
   * case.
   */
  static AccessScope team() {
    return new AccessScope(PERSON, true, Set.of(), LocalDate.now(ZoneOffset.UTC));
  }

  static TenantUser user(String partnership) {
    return new TenantUser(new PartnershipId(partnership), PERSON);
  }

  static CaseView done(Outcome<CaseView> outcome) {
    if (outcome instanceof Outcome.Done<CaseView> done) {
      return done.result();
    }
    throw new IllegalStateException(outcome.toString());
  }

  static final ReferralCommand.Refer REFERRAL =
      new ReferralCommand.Refer(
          "child-rapid-review",
          "mkcc",
          Map.of(
              "subject", new Value.Choice("child"),
              "subject-name", new Value.Text("Child Aspen"),
              "born", new Value.Moment(new OnDate(LocalDate.of(2024, 3, 11))),
              "died", new Value.YesNo(false),
              "seriously-harmed", new Value.YesNo(true),
              "abuse", new Value.Choice("suspected"),
              "place", new Value.Choice("our-area")),
          Map.of("reason", new Value.Text("Taken to hospital with unexplained injuries.")));
}
