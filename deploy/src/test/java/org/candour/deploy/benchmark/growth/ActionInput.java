package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.util.List;

/**
 * A review with many actions, four for each recommendation.
 *
 * @param actions the word that begins each
 */
record ActionInput(Case aCase, List<String> actions) {
  private static final int ON_A_PAGE = 20;
  private static final int FOR_A_RECOMMENDATION = 4;

  static Scenario<ActionInput> scenario() {
    return Scenario.of(
        20,
        "actions",
        ActionInput::generate,
        List.of(
            read("actions tab", in -> in.aCase.page("/actions").holdsWords(in.actions)),
            read(
                "actions, API",
                in ->
                    in.aCase
                        .partnership()
                        .unit()
                        .get("/actions")
                        .holdsAtLeast(ON_A_PAGE, in.actions)),
            write("agree an action and show the tab", ActionInput::agreeOne)));
  }

  private static ActionInput generate(Partnership partnership, int size) {
    Case aCase = Referral.of(partnership).decided(partnership.unit(), 60, "learning-complete");
    List<String> actions = partnership.words().unique(size);
    partnership.police();
    for (int first = 0; first < size; first += FOR_A_RECOMMENDATION) {
      aCase.agreeActions(actions.subList(first, first + FOR_A_RECOMMENDATION));
    }
    return new ActionInput(aCase, actions);
  }

  private void agreeOne() {
    List<String> action = aCase.partnership().words().unique(1);
    aCase.agreeActions(action);
    aCase.page("/actions").holdsWords(action);
  }
}
