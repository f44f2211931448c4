package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.prepared;
import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.benchmark.growth.Partnership.Organisation;
import org.candour.deploy.benchmark.growth.Row.Kind;

/**
 * A case in which many agencies owe a return.
 *
 * @param tasks the ids of those returns in Waiting for others
 */
record ReminderInput(Partnership partnership, List<Organisation> agencies, List<String> tasks) {
  private static final String WAITING = "/waiting?due=all";

  static Scenario<ReminderInput> scenario() {
    return Scenario.of(
        4,
        "returns owed",
        ReminderInput::generate,
        List.of(
            read(
                "Waiting for others, page",
                in ->
                    in.unit()
                        .page(WAITING)
                        .holdsWords(in.agencies.stream().map(Organisation::word).toList())),
            prepared(
                "remind one agency, page",
                Kind.WRITE,
                in -> in.unit().page("/waiting/remind?task=" + in.tasks.get(0)),
                (in, form) ->
                    in.unit()
                        .submit(form, "tasks", in.tasks.get(0))
                        .holds("We are emailing the reminder")),
            write("remind all, API", in -> in.chase("/waiting/reminders", "")),
            write(
                "record a call and a promise for all, API",
                in ->
                    in.chase(
                        "/waiting/calls",
                        ", 'with': 'The duty officer', 'text': '%s', 'promised': '%s'"
                            .formatted(in.partnership.words().prose(2), in.partnership.day(7))))));
  }

  private static ReminderInput generate(Partnership partnership, int size) {
    List<Organisation> agencies = partnership.addOrganisations(size);
    Referral.of(partnership).start().requestReturns(agencies);
    List<String> tasks = new ArrayList<>();
    for (JsonNode task : partnership.unit().get(WAITING).json().required("tasks")) {
      if (task.path("organisation").asText().endsWith(" Academy")) {
        tasks.add(task.required("id").asText());
      }
    }
    return new ReminderInput(partnership, agencies, tasks);
  }

  private User unit() {
    return partnership.unit();
  }

  private void chase(String path, String details) {
    unit()
        .post(path, "{'tasks': %s%s}".formatted(Json.strings(tasks), details))
        .holds("\"chased\":" + agencies.size() + ",");
  }
}
