package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.api.assurance.learning.LearningCommandParser;
import org.candour.api.assurance.learning.SharingCommandParser;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.SharingCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.messaging.mail.SurveyLinkIssuer;

/**
 * Runs the demo script lines about learning. An agency's answer is to the case's latest bulletin or
 * event, {@code link-findings} names a theme, and {@code replies} answers the survey just sent.
 */
final class DemoLearningLines {
  private final LearningService learning;
  private final SharingService sharing;
  private final SurveyService surveys;
  private List<SurveyLinkIssuer.Issued> links = List.of();

  DemoLearningLines(LearningService learning, SharingService sharing, SurveyService surveys) {
    this.learning = learning;
    this.sharing = sharing;
    this.surveys = surveys;
  }

  static boolean handles(ObjectNode line) {
    String command = line.path("do").asText();
    return line.has("replies")
        || LearningCommandParser.names().contains(command)
        || SharingCommandParser.names().contains(command);
  }

  void run(TenantUser user, String reference, ObjectNode line) {
    if (line.has("replies")) {
      reply(line.path("replies"));
    } else if (SharingCommandParser.names().contains(line.path("do").asText())) {
      JsonRequest json = JsonRequest.of(line);
      SharingCommand command = SharingCommandParser.read(json, latestShared(user, reference));
      json.validate();
      DemoScriptRunner.requireSuccess(sharing.execute(user, command, CommandOptions.now()));
    } else {
      execute(user, reference, line);
    }
  }

  private void execute(TenantUser user, String reference, ObjectNode line) {
    if (line.has("attended")) {
      line.put("event", latestShared(user, reference));
    }
    if (line.has("theme")) {
      String theme = line.remove("theme").asText();
      learning.findings(user).stream()
          .filter(finding -> finding.themes().contains(theme))
          .map(LearningItem::id)
          .forEach(line.putArray("findings")::add);
    }
    JsonRequest json = JsonRequest.of(line);
    LearningCommand command = LearningCommandParser.read(json, true);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    links =
        DemoScriptRunner.requireSuccess(learning.execute(user, reference, command, options))
            .links();
  }

  private String latestShared(TenantUser user, String reference) {
    return sharing.list(user).orElseThrow().stream()
        .filter(item -> item.reference().equals(Optional.of(reference)))
        .map(SharedLearning::id)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private void reply(JsonNode replies) {
    for (int i = 0; i < replies.size(); i++) {
      SurveyLinkIssuer.Issued link = links.get(i);
      Map<String, String> answers =
          replies
              .get(i)
              .propertyStream()
              .collect(Collectors.toMap(Map.Entry::getKey, answer -> answer.getValue().asText()));
      if (surveys.reply(link.partnership().value(), link.secret().value(), answers).status()
          != SurveyService.Status.RECEIVED) {
        throw new IllegalStateException("reply " + (i + 1) + " was refused");
      }
    }
  }
}
