package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.stream.StreamSupport;
import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Shared text to check, through the API")
class TextToCheckIT extends AbstractHttpTestCase {
  private static final String LIST = MK + "/text-to-check";

  private final RawHttpUser unit = businessUnit().waitingForRateLimits();
  private final RawHttpUser author = as("joanne-tranter");

  @Test
  void only_a_member_of_the_business_unit_who_can_read_the_case_sees_and_confirms_it()
      throws IOException {
    String reference = caseNamedOnAnAgenda("Ottoline Brackwater");
    JsonNode text = waiting(unit, reference).get(0);
    assertThat(text.path("author").asText()).isEqualTo("Joanne Tranter");
    assertThat(text.at("/matches/0/found").asText()).isEqualTo("Ottoline Brackwater");
    String confirmation = "{'item': " + text.path("item") + ", 'reason': 'A councillor.'}";

    for (RawHttpUser outsider : List.of(author, as("diane-whitlock"))) {
      assertThat(outsider.api("GET", LIST, "").status()).isEqualTo(404);
      assertThat(outsider.api("POST", LIST, confirmation).status()).isEqualTo(404);
    }
    RawHttpUser conflicted = as("martin-ellery");
    done(
        unit,
        MK + "/cases/" + reference + "/access/entries",
        "{'do': 'declare-conflict', 'person': 'martin-ellery', 'reason': 'A neighbour.'}");
    assertThat(waiting(conflicted, reference)).isEmpty();
    assertThat(conflicted.api("POST", LIST, confirmation).status()).isEqualTo(422);
    assertThat(unit.api("POST", LIST, confirmation.replace("A councillor.", " ")).status())
        .isEqualTo(400);

    done(unit, LIST, confirmation, "Idempotency-Key", reference);
    done(unit, LIST, confirmation, "Idempotency-Key", reference);
    assertThat(waiting(unit, reference)).isEmpty();
    assertThat(unit.api("POST", LIST, confirmation).status()).isEqualTo(422);
  }

  @Test
  void the_list_says_enough_to_erase_it() throws IOException {
    String reference = caseNamedOnAnAgenda("Leofric Dunstanley");
    JsonNode text = waiting(unit, reference).get(0);
    String erasure =
        MK
            + "/erasure/bodies/"
            + text.path("body").asText()
            + "/meetings/"
            + text.path("meeting").asText();
    List<JsonNode> items =
        rows(unit, erasure, "items").stream()
            .filter(item -> item.path("place").equals(text.path("place")))
            .map(item -> item.path("id"))
            .toList();

    done(
        unit,
        erasure,
        "{'items': " + items + ", 'reason': 'It names a child.', 'confirm': 'cannot be undone'}");

    assertThat(waiting(unit, reference)).isEmpty();
  }

  /** Returns the reference of a new case, which the author of the agenda item cannot read. */
  private String caseNamedOnAnAgenda(String child) {
    String reference =
        created(
            "/cases",
            "{'type': 'child-rapid-review', 'agency': 'mkcc', 'facts': {'subject': 'child', 'subject-name': '"
                + child
                + "'}, 'answers': {'reason': 'Injured.'}}");
    String meeting =
        created(
            "/bodies/csp/meetings",
            "{'startsAt': '" + TestClock.today().plusDays(60) + "', 'mode': 'in-room'}");
    done(
        author,
        MK + "/bodies/csp/meetings/" + meeting + "/business/entries",
        "{'do': 'add-item', 'inPublic': true, 'title': 'About " + child + "'}");
    return reference;
  }

  private String created(String path, String json) {
    return last(done(unit, MK + path, json).header("Location").orElseThrow());
  }

  private static List<JsonNode> waiting(RawHttpUser user, String reference) throws IOException {
    return rows(user, LIST, "texts").stream()
        .filter(text -> text.path("matchedCase").asText().equals(reference))
        .toList();
  }

  private static List<JsonNode> rows(RawHttpUser user, String path, String field)
      throws IOException {
    RawHttpResponse response = user.api("GET", path, "");
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return StreamSupport.stream(
            new ObjectMapper().readTree(response.body()).required(field).spliterator(), false)
        .toList();
  }
}
