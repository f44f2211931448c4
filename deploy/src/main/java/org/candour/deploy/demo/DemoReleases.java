package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.reviews.publication.PublicationCommandParser;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.application.reviews.publication.PublicationService;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.framework.Framework;

/**
 * Runs the demo script lines about publication. A script names no draft or file: the current draft
 * and the signed-off document are meant. Publishing also turns the public page on.
 */
public record DemoReleases(PublicationService publications, PublicPageService publicPage) {

  static boolean handles(ObjectNode line) {
    return PublicationCommandParser.names().contains(line.path("do").asText());
  }

  void run(TenantUser user, String reference, ObjectNode line, Framework framework) {
    ReleaseView release =
        publications
            .viewWithoutSearch(user, reference)
            .flatMap(view -> view.release(line.path("review").asText(), line.path("step").asText()))
            .orElseThrow(() -> new IllegalStateException("this step publishes nothing yet"));
    if (line.has("title")) {
      release.offered().stream()
          .limit(1)
          .forEach(file -> line.putArray("files").addObject().put("place", file.file().sequence()));
    } else {
      release.status().draft().ifPresent(draft -> line.put("draft", draft.number()));
    }
    if (line.has("hosted")) {
      DemoScriptRunner.requireSuccess(publicPage.turn(user, true));
    }
    JsonRequest json = JsonRequest.of(line);
    PublicationCommand command = PublicationCommandParser.read(json, framework);
    json.validate();
    DemoScriptRunner.requireSuccess(
        publications.execute(user, reference, command, CommandOptions.now()));
  }
}
