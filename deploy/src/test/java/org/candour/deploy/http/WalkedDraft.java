package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** The draft that a random walk edits, read and restored through the REST API. */
final class WalkedDraft implements AutoCloseable {
  private final RawHttpUser user;
  private final String drafts;
  private final String id;
  private JsonNode known;
  private JsonNode lastSound;

  /** Sets any open draft aside and begins another with this request body. */
  WalkedDraft(RawHttpUser user, String partnership, String beginning) {
    this.user = user;
    this.drafts = "/partnerships/" + partnership + "/drafts";
    setOpenDraftAside();
    known = parse(user.api("POST", drafts, beginning));
    id = known.at("/draft/draft").asText();
    lastSound = known;
  }

  private static JsonNode parse(RawHttpResponse response) {
    assertThat(response.status()).as(response.toString()).isBetween(200, 201);
    return response.json();
  }

  private Stream<JsonNode> all() {
    return parse(user.api("GET", drafts, "")).path("drafts").valueStream();
  }

  private void setOpenDraftAside() {
    all()
        .filter(line -> line.path("state").asText().equals("open"))
        .forEach(line -> act(line.path("draft").asText(), "{'do': 'set-aside'}"));
  }

  private JsonNode act(String draft, String command) {
    return parse(user.api("POST", drafts + "/" + draft, command));
  }

  private int revision() {
    return known.at("/draft/revision").asInt();
  }

  /** Returns the newest revision, and opens the draft again if a button set it aside. */
  private int newestRevision() {
    JsonNode line =
        all().filter(each -> each.path("draft").asText().equals(id)).findFirst().orElseThrow();
    if (line.path("state").asText().equals("open")) {
      return line.path("revision").asInt();
    }
    setOpenDraftAside();
    return act(id, "{'do': 'take-up'}").at("/draft/revision").asInt();
  }

  boolean wasSaved() {
    return newestRevision() != revision();
  }

  /** Undoes everything since the last known revision, and returns whether that restored it. */
  boolean undoRestores() {
    JsonNode before = known;
    int newest = newestRevision();
    known = act(id, "{'do': 'undo', 'revision': %d, 'upTo': %d}".formatted(revision() + 1, newest));
    return Stream.of("text", "examples").allMatch(part -> before.get(part).equals(known.get(part)));
  }

  /** Undoes the last undo, so that later steps start from the changed draft. */
  void redo() {
    known = act(id, "{'do': 'undo', 'revision': %d}".formatted(revision()));
    if (!hasErrors()) {
      lastSound = known;
    }
  }

  boolean hasErrors() {
    return !known.path("defects").isEmpty();
  }

  /** Returns to the last text without errors, since some forms are offered only for such a text. */
  void repair() {
    known =
        parse(
            user.send(
                "PUT /api%s/%s/text HTTP/1.1\nAuthorization: Bearer %s\nContent-Type: application/yaml\nIf-Match: \"%d\""
                    .formatted(drafts, id, user.bearer(), revision()),
                lastSound.path("text").asText()));
  }

  @Override
  public void close() {
    int newest = newestRevision();
    act(id, "{'do': 'set-aside'}");
    user.api("POST", drafts + "/" + id, "{'do': 'throw-away', 'revision': " + newest + "}");
  }
}
