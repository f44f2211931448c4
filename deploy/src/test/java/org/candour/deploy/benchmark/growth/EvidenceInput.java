package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.prepared;
import static org.candour.deploy.benchmark.growth.Row.read;

import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.benchmark.growth.Row.Kind;

/**
 * A year's reviews, each with findings, actions and the actions' files.
 *
 * @param program calls the API, so that the pages have a rate limit to themselves
 * @param content a word from each finding, action and file
 */
record EvidenceInput(User unit, User program, List<String> references, List<String> content) {
  private static final String EVIDENCE = "/learning/evidence";
  private static final int OF_EACH = 3;

  static Scenario<EvidenceInput> scenario() {
    return Scenario.of(
        3,
        "reviews",
        EvidenceInput::generate,
        List.of(
            read("evidence, check, page", EvidenceInput::check),
            read(
                "evidence, check, API",
                in -> in.program.get(EVIDENCE).holdsAtLeast(in.references.size(), in.references)),
            prepared(
                "evidence, download, page",
                Kind.READ,
                EvidenceInput::check,
                (in, form) -> in.unit.submit(form, "about", "BOTH").holdsWords(in.content)),
            read(
                "evidence, download, API",
                in -> in.program.post(EVIDENCE + "/download", "{}").holdsWords(in.content))));
  }

  private static EvidenceInput generate(Partnership partnership, int size) {
    EvidenceInput input =
        new EvidenceInput(
            partnership.unit(), partnership.addColleague(), new ArrayList<>(), new ArrayList<>());
    partnership.police();
    for (int review = 0; review < size; review++) {
      input.addReview(partnership);
    }
    return input;
  }

  private void addReview(Partnership partnership) {
    Words words = partnership.words();
    Case aCase =
        Referral.of(partnership).decided(unit, words.between(30, 300), "learning-complete");
    references.add(aCase.reference());
    List<String> actions = words.unique(OF_EACH);
    aCase.agreeActions(actions);
    content.addAll(actions);
    for (int number = 1; number <= OF_EACH; number++) {
      String finding = words.unique();
      aCase.post(
          "/learning",
          "{'do': 'record-finding', 'review': 'review-1', 'text': '%s', 'themes': ['recording']}"
              .formatted(words.about(finding)));
      String file = words.unique();
      unit.upload(
          aCase.path("/files?name=Audit.txt&review=review-1&step=action-" + number),
          file + " " + words.prose(150));
      content.addAll(List.of(finding, file));
    }
  }

  private Answer check() {
    int reviews = references.size();
    return unit.page(EVIDENCE + "/download")
        .holds(
            "%d reviews, with %d findings and %2$d actions".formatted(reviews, reviews * OF_EACH));
  }
}
