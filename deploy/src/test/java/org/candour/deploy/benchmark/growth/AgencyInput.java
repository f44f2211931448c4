package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.util.List;
import org.candour.deploy.benchmark.growth.Partnership.Organisation;

/** A case in which many agencies have each sent a return with a short chronology. */
record AgencyInput(Case aCase, List<Organisation> agencies) {
  private static final int ROWS_EACH = 10;

  static Scenario<AgencyInput> scenario() {
    return Scenario.of(
        8,
        "agencies",
        AgencyInput::generate,
        List.of(
            read("returns, page", in -> in.namesAgencies(in.aCase.page("/returns"))),
            read("returns, API", in -> in.namesAgencies(in.aCase.get("/returns"))),
            read("report, page", in -> in.namesAgencies(in.aCase.page(Case.REPORT))),
            read("report, API", in -> in.namesAgencies(in.aCase.get(Case.REPORT))),
            write("question to all", in -> in.aCase.ask(in.agencies))));
  }

  private static AgencyInput generate(Partnership partnership, int size) {
    Case aCase = Referral.of(partnership).start();
    List<Organisation> agencies = partnership.addOrganisations(size);
    aCase.addChronology(agencies, size * ROWS_EACH);
    return new AgencyInput(aCase, agencies);
  }

  private void namesAgencies(Answer answer) {
    answer.holdsWords(agencies.stream().map(Organisation::word).toList());
  }
}
