package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;

import java.util.List;
import org.candour.deploy.benchmark.growth.Partnership.Organisation;

/**
 * A case in which four agencies have sent a long chronology between them.
 *
 * @param events the word that begins each row
 */
record ChronologyInput(Case aCase, List<Organisation> agencies, List<String> events) {
  private static final int ON_A_PAGE = 50;

  static Scenario<ChronologyInput> scenario() {
    return Scenario.of(
            100,
            "chronology rows",
            ChronologyInput::generate,
            List.of(
                read(
                    "chronology, page",
                    in -> in.aCase.page("/family").holdsAtLeast(ON_A_PAGE, in.events)),
                read("chronology, API", in -> in.aCase.get("/chronology").holdsWords(in.events)),
                read(
                    "chronology, Word",
                    in -> in.aCase.get("/chronology/word").holdsWords(in.events)),
                read("report, page", in -> in.namesAgencies(in.aCase.page(Case.REPORT))),
                read("report, API", in -> in.namesAgencies(in.aCase.get(Case.REPORT))),
                read("report, Word", in -> in.namesAgencies(in.aCase.get(Case.REPORT + "/word"))),
                read("report, PDF", in -> in.namesAgencies(in.aCase.get(Case.REPORT + "/pdf")))))
        .andTenTimesMore();
  }

  private static ChronologyInput generate(Partnership partnership, int size) {
    Case aCase = Referral.of(partnership).start();
    List<Organisation> agencies = partnership.addOrganisations(4);
    return new ChronologyInput(aCase, agencies, aCase.addChronology(agencies, size));
  }

  private void namesAgencies(Answer report) {
    report.holdsWords(agencies.stream().map(Organisation::word).toList());
  }
}
