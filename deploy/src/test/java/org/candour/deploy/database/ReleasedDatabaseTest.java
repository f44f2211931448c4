package org.candour.deploy.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.candour.api.json.Codes;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Who;
import org.candour.casework.record.Refused;
import org.candour.casework.request.Policies;
import org.candour.casework.store.StoredEntry;
import org.candour.config.published.PublishedPolicies;
import org.candour.deploy.settings.Home;
import org.candour.engine.progress.ReviewStanding;
import org.candour.persistence.OpenStore;
import org.candour.persistence.RecordCheck;
import org.candour.persistence.Schema;
import org.candour.persistence.Stores;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each directory under {@code released} contains a release's database snapshot, its signed tree
 * heads and the status of its cases on that day. Never change these files.
 */
@Tag("database")
@DisplayName("A database of an earlier release")
class ReleasedDatabaseTest {
  private static final Instant THAT_DAY = Instant.parse("2026-12-18T23:00:00Z");

  /** One business unit member per partnership, with access to every case. */
  private static final Map<String, String> TEAM =
      Map.of(
          "dudley", "angela-dunn",
          "kent", "diane-whitlock",
          "mk-together", "grace-adeyemi",
          "stockport", "fiona-grant");

  private static Home home;
  private static EmbeddedDatabase database;
  private static OpenStore store;
  private static Casework casework;

  /** The entries of a case and the status of each step, by review type. */
  private record Held(List<String> kinds, String hash, Map<String, Map<String, String>> reviews) {}

  @BeforeAll
  static void open() throws Exception {
    home = Home.take(TestHome.fresh());
    database = EmbeddedDatabase.start(TestHome.PROGRAMS, home);
    DatabaseLogin owner = database.owner();
    DatabaseLogin runtime = database.runtime();
    ReleasedDatabase.load(owner);
    Schema.bringUp(owner.url(), owner.user(), owner.password(), runtime.user(), runtime.password());
    store = Stores.open(runtime.url(), runtime.user(), runtime.password(), 1);
    casework = new Casework(store, new Policies(new PublishedPolicies()), () -> THAT_DAY);
  }

  @AfterAll
  static void stop() {
    store.close();
    database.close();
    home.close();
  }

  static Stream<Arguments> cases() throws IOException {
    JsonNode all =
        new ObjectMapper().readTree(ReleasedDatabase.FOLDER.resolve("cases.json").toFile());
    return all.properties().stream()
        .flatMap(
            p ->
                p.getValue().properties().stream()
                    .map(c -> Arguments.of(p.getKey(), c.getKey(), then(c.getValue()))));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("cases")
  void has_every_entry_of_each_case_and_each_step_stands_as_it_did(
      String partnership, String reference, Held then) {
    assertEquals(then, now(new PartnershipId(partnership), reference));
  }

  @Test
  void has_no_other_cases() throws IOException {
    long cases =
        TEAM.keySet().stream()
            .map(PartnershipId::new)
            .mapToLong(
                p ->
                    store
                        .inTransaction(tx -> tx.cases().received(p, Instant.EPOCH, THAT_DAY))
                        .size())
            .sum();
    assertEquals(cases().count(), cases);
  }

  @Test
  void shows_what_was_refused_before_there_was_a_chain_of_it() {
    Who team = new Who(new PartnershipId("mk-together"), new PersonId("grace-adeyemi"));
    List<Refused> all = casework.record().refusals(team, 1).orElseThrow().rows();
    Refused one = all.get(all.size() - 1);
    assertEquals("Refer a case", one.wanted());
    assertEquals("MK-F-10", one.rules().get(0).id());
    assertTrue(one.rules().get(0).stated().isPresent());
  }

  @Test
  void verifies_against_its_signed_heads() {
    DatabaseLogin runtime = database.runtime();
    assertEquals(
        "0",
        RecordCheck.run(
            runtime.url(),
            runtime.user(),
            runtime.password(),
            "",
            ReleasedDatabase.FOLDER.resolve("heads").toString()));
  }

  private static Held then(JsonNode known) {
    Map<String, Map<String, String>> reviews = new TreeMap<>();
    for (JsonNode review : known.get("reviews")) {
      Map<String, String> steps = new TreeMap<>();
      review.get("steps").properties().forEach(s -> steps.put(s.getKey(), s.getValue().asText()));
      reviews.put(review.at("/type/id").asText(), steps);
    }
    List<String> kinds =
        StreamSupport.stream(known.get("kinds").spliterator(), false)
            .map(JsonNode::asText)
            .toList();
    return new Held(kinds, known.get("hash").asText(), reviews);
  }

  private static Held now(PartnershipId p, String reference) {
    CaseView seen =
        casework
            .cases()
            .view(new Who(p, new PersonId(TEAM.get(p.value()))), reference)
            .orElseThrow();
    List<StoredEntry> entries = store.inTransaction(tx -> tx.journals().of(p, seen.id()));
    assertEquals(entries.size(), seen.history().size());
    Map<String, Map<String, String>> reviews = new TreeMap<>();
    for (ReviewStanding review : seen.assessment().reviews()) {
      Map<String, String> steps = new TreeMap<>();
      review.steps().forEach(s -> steps.put(s.step().id(), Codes.of(s.state())));
      reviews.put(review.type().id(), steps);
    }
    return new Held(
        entries.stream().map(StoredEntry::kind).toList(),
        entries.get(entries.size() - 1).hash().hex(),
        reviews);
  }
}
