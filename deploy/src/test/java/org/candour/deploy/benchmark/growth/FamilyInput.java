package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;

import java.util.List;
import org.candour.deploy.benchmark.growth.Partnership.Organisation;

/**
 * A case with a large family, a suspect and a trial. Contact is paused, and an agency owes a
 * return.
 *
 * @param relatives their first names
 */
record FamilyInput(Case aCase, List<String> relatives, Organisation asked) {
  private static final String SUSPECT = "Sid Stone";
  private static final String TRIAL = "Crown Court trial";

  static Scenario<FamilyInput> scenario() {
    return Scenario.of(
        5,
        "relatives",
        FamilyInput::generate,
        List.of(
            read(
                "case page, with a pause and a suspect",
                in -> in.aCase.page("").holds(SUSPECT, TRIAL, "Do not approach the family")),
            read("family contact, page", in -> in.aCase.page("/contacts").holdsWords(in.relatives)),
            read("family contact, API", in -> in.aCase.get("/contacts").holdsWords(in.relatives)),
            read(
                "agency's request, page",
                in ->
                    in.asked
                        .contact()
                        .page(in.aCase.path(Case.RETURNS + "/return/" + in.asked.id()))
                        .holdsWords(in.relatives)),
            read(
                "letter to an agency, Word",
                in ->
                    in.aCase
                        .get(Case.RETURNS + "/returns/" + in.asked.id() + "/letter?format=word")
                        .holdsWords(in.relatives))));
  }

  private static FamilyInput generate(Partnership partnership, int size) {
    List<String> relatives = partnership.words().unique(size);
    Case aCase = Referral.of(partnership).withRelatives(relatives).start();
    List<Organisation> asked = partnership.addOrganisations(1);
    aCase.requestReturns(asked);
    aCase.post(
        "/entries",
        "{'do': 'pause-contact', 'askedBy': 'The police', 'checkOn': '%s'}"
            .formatted(partnership.day(30)));
    aCase.post(
        "/entries",
        "{'do': 'add-relative', 'details': {'name': '%s', 'relationship': 'father'}}"
            .formatted(SUSPECT));
    aCase.post(
        "/entries",
        "{'do': 'change-contact-details', 'member': 'relative-%d', 'details': {'suspected': true}}"
            .formatted(size + 1));
    aCase.post(
        "/entries",
        "{'do': 'update-proceedings', 'title': '%s', 'position': '%s'}"
            .formatted(TRIAL, partnership.words().prose(1)));
    return new FamilyInput(aCase, relatives, asked.get(0));
  }
}
