package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.util.List;
import org.candour.deploy.benchmark.growth.Partnership.Organisation;

/**
 * A case with many relatives whose addresses are hidden.
 *
 * @param relatives their first names
 */
record HiddenAddressInput(Case aCase, List<String> relatives, List<Organisation> asked) {
  static Scenario<HiddenAddressInput> scenario() {
    return Scenario.of(
        5,
        "hidden addresses",
        HiddenAddressInput::generate,
        List.of(
            read("case page", in -> in.aCase.page("").holdsWords(in.relatives)),
            read("family page", in -> in.aCase.page("/family").holdsWords(in.relatives)),
            read("protections page", in -> in.aCase.page("/access").holdsWords(in.relatives)),
            read("protections, API", in -> in.aCase.get("/protections").holdsWords(in.relatives)),
            write("ask a question", in -> in.aCase.ask(in.asked)),
            write(
                "save a note and show the case",
                in -> {
                  in.aCase.shareNote();
                  in.aCase.page("").holdsWords(in.relatives);
                })));
  }

  private static HiddenAddressInput generate(Partnership partnership, int size) {
    List<String> relatives = partnership.words().unique(size);
    Case aCase = Referral.of(partnership).withHiddenRelatives(relatives).start();
    List<Organisation> asked = partnership.addOrganisations(1);
    aCase.requestReturns(asked);
    return new HiddenAddressInput(aCase, relatives, asked);
  }
}
