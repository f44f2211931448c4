package org.candour.deploy.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.candour.deploy.launch.TestClock;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Shared text to check, over HTTP")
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

    erase(erasure, text);

    assertThat(waiting(unit, reference)).isEmpty();
  }

  private void erase(String erasure, JsonNode text) {
    List<JsonNode> items =
        rows(unit, erasure, "items").stream()
            .filter(item -> item.path("place").equals(text.path("place")))
            .map(item -> item.path("id"))
            .toList();
    done(
        unit,
        erasure,
        "{'items': " + items + ", 'reason': 'It names a child.', 'confirm': 'cannot be undone'}");
  }

  @Test
  void an_audit_cannot_give_a_hidden_address_whatever_the_reason() {
    hideAddress(child(unit, "Perpetua Oakhanger"), "14 Samphire Reach");

    assertThat(openAudit("14 Samphire Reach").expect(422).body())
        .contains("This gives a hidden address: “14 Samphire Reach”.");
    openAudit("14 Teasel Reach").expect(201);
  }

  @Test
  void an_audit_that_gave_an_address_before_it_was_hidden_waits_until_it_is_erased() {
    String aCase = child(unit, "Cosmo Ravensworth");
    String house = openAudit("31 Bladderwort Rd").json().path("reference").asText();
    String postcode = openAudit("mk197qx").json().path("reference").asText();
    String inTable = openAudit("a school").json().path("reference").asText();
    enter(
        unit,
        MK + "/cases/" + inTable + "/audit",
        "{'do': 'set-audit-questions', 'grades': ['Good', 'Poor'], 'questions':"
            + " [{'id': 'visits', 'text': 'Who visited Bladderwort Road?', 'kind': 'graded'}]}");
    openAudit("31 Loosestrife Road").expect(201);

    hideAddress(aCase, "31 Bladderwort Road, Olney, MK19 7QX");

    List<JsonNode> texts = waiting(unit, last(aCase));
    assertThat(texts)
        .map(text -> text.path("reference").asText())
        .containsExactlyInAnyOrder(house, postcode, inTable);
    Element shown = section(house);
    assertThat(shown.select("form")).isEmpty();
    assertThat(shown.select("a").eachText()).contains("Erase it").doesNotContain("Reword it");
    for (JsonNode text : texts) {
      unit.api("POST", LIST, "{'item': " + text.path("item") + ", 'reason': 'It is needed.'}")
          .expect(422);
      erase(MK + "/erasure/cases/" + text.path("reference").asText(), text);
    }
    assertThat(waiting(unit, last(aCase))).isEmpty();
  }

  @Test
  void an_item_that_gives_a_hidden_address_can_only_be_reworded_or_erased() {
    String hiding = child(unit, "Barnaby Thistlewood");
    addItem(unit, "Lighting at 6 Woodruff Staithe");
    hideAddress(hiding, "6 Woodruff Staithe");
    String named = caseNamedOnAnAgenda("Isolde Pennefather");

    Element address = section(last(hiding));

    assertThat(address.select("form")).isEmpty();
    assertThat(address.select("a").eachText()).contains("Reword it", "Erase it");
    assertThat(section(named).expectFirst("button").text())
        .isEqualTo("Confirm that it can be shared");
  }

  /** Returns the part of the page that names a record. */
  private Element section(String reference) {
    return Jsoup.parse(unit.get(page(LIST)).expect(200).body())
        .expectFirst("section:contains(" + reference + ")");
  }

  private RawHttpResponse openAudit(String place) {
    String audit =
        "{'answers': {'title': 'Lighting at %s', 'assessments-due': '%s'},"
            + " 'matchReason': 'It is needed.'}";
    return unit.api(
        "POST",
        MK + "/matters/section-11-audit",
        audit.formatted(place, TestClock.today().plusDays(9)));
  }

  private void hideAddress(String aCase, String address) {
    enter(
        unit,
        aCase,
        "{'do': 'add-relative', 'details': {'name': 'Una', 'relationship': 'mother',"
            + " 'address': '%s', 'hide-address': true}}".formatted(address));
  }

  private void addItem(RawHttpUser user, String title) {
    String business = book(unit, MK + "/bodies/csp", 60) + "/business";
    enter(user, business, "{'do': 'add-item', 'inPublic': true, 'title': '%s'}".formatted(title));
  }

  /** Returns the reference of a new case, which the author of the agenda item cannot read. */
  private String caseNamedOnAnAgenda(String child) {
    String reference = last(child(unit, child));
    addItem(author, "About " + child);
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
