package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Shared text to check, through the API")
class TextToCheckIT extends AbstractHttpTestCase {
  private static final String LIST = MK + "/text-to-check";

  private final RawHttpUser unit = businessUnit().waitingForRateLimits();
  private final RawHttpUser author = as("joanne-tranter");

  @Test
  void only_a_member_of_the_business_unit_who_can_read_the_case_sees_and_confirms_it() {
    String reference = caseNamedOnAnAgenda("Ottoline Brackwater");
    JsonNode text = waiting(unit, reference).get(0);
    assertThat(text.path("author").asText()).isEqualTo("Joanne Tranter");
    assertThat(text.at("/matches/0/found").asText()).isEqualTo("Ottoline Brackwater");
    String confirmation = "{'item': " + text.path("item") + ", 'reason': 'A councillor.'}";

    for (RawHttpUser outsider : List.of(author, as("diane-whitlock"))) {
      outsider.api("GET", LIST, "").expect(404);
      outsider.api("POST", LIST, confirmation).expect(404);
    }
    RawHttpUser conflicted = as("martin-ellery");
    done(
        unit,
        MK + "/cases/" + reference + "/access/entries",
        "{'do': 'declare-conflict', 'person': 'martin-ellery', 'reason': 'A neighbour.'}");
    assertThat(waiting(conflicted, reference)).isEmpty();
    conflicted.api("POST", LIST, confirmation).expect(422);
    unit.api("POST", LIST, confirmation.replace("A councillor.", " ")).expect(400);

    done(unit, LIST, confirmation, "Idempotency-Key", reference);
    done(unit, LIST, confirmation, "Idempotency-Key", reference);
    assertThat(waiting(unit, reference)).isEmpty();
    unit.api("POST", LIST, confirmation).expect(422);
  }

  @Test
  void the_list_says_enough_to_erase_it() {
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
    String reference = last(child(unit, child));
    String business = book(unit, MK + "/bodies/csp", 60) + "/business";
    enter(
        author,
        business,
        "{'do': 'add-item', 'inPublic': true, 'title': 'About %s'}".formatted(child));
    return reference;
  }

  private static List<JsonNode> waiting(RawHttpUser user, String reference) {
    return rows(user, LIST, "texts").stream()
        .filter(text -> text.path("matchedCase").asText().equals(reference))
        .toList();
  }

  private static List<JsonNode> rows(RawHttpUser user, String path, String field) {
    return user.api("GET", path, "").expect(200).json().required(field).valueStream().toList();
  }
}
