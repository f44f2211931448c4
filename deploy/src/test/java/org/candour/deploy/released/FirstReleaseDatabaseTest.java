package org.candour.deploy.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.api.common.json.WireCodes;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.records.audittrail.RefusedCommandView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.persistence.CloseableStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Unlike later releases, the first recorded the status of every step on its day. */
@Tag("database")
@DisplayName("The database of the first release")
class FirstReleaseDatabaseTest {
  private static final Instant THAT_DAY = Instant.parse("2026-12-18T23:00:00Z");

  /** One business unit member per partnership, with access to every case. */
  private static final Map<String, String> TEAM =
      Map.of(
          "dudley", "angela-dunn",
          "kent", "diane-whitlock",
          "mk-together", "grace-adeyemi",
          "stockport", "fiona-grant");

  private static InstallationFixture installation;
  private static CloseableStore store;
  private static Casework casework;

  /** The entries of a case and the status of each step, by review type. */
  private record CaseSnapshot(
      List<String> kinds, String hash, Map<String, Map<String, String>> reviews) {}

  @BeforeAll
  static void open() throws Exception {
    installation = InstallationFixture.on(Release.DECEMBER_18.loadDatabase().migrate());
    store = installation.store();
    casework = installation.at(THAT_DAY);
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  static Stream<Arguments> cases() throws IOException {
    JsonNode all = Release.DECEMBER_18.readJson("cases.json");
    return all.properties().stream()
        .flatMap(
            partnership ->
                partnership.getValue().properties().stream()
                    .map(
                        c ->
                            Arguments.of(
                                partnership.getKey(), c.getKey(), expected(c.getValue()))));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("cases")
  void has_every_entry_of_each_case_and_each_step_keeps_its_status(
      String partnership, String reference, CaseSnapshot then) {
    assertEquals(then, actual(new PartnershipId(partnership), reference));
  }

  @Test
  void has_no_other_cases() throws IOException {
    long cases =
        TEAM.keySet().stream()
            .map(PartnershipId::new)
            .mapToLong(
                partnership ->
                    store
                        .inTransaction(
                            tx -> tx.cases().received(partnership, Instant.EPOCH, THAT_DAY))
                        .size())
            .sum();
    assertEquals(cases().count(), cases);
  }

  @Test
  void shows_refusals_that_predate_the_refusal_chain() {
    TenantUser team =
        new TenantUser(new PartnershipId("mk-together"), new PersonId("grace-adeyemi"));
    List<RefusedCommandView> all = casework.auditTrail().refusals(team, 1).orElseThrow().rows();
    RefusedCommandView view = all.get(all.size() - 1);
    assertEquals("Refer a case", view.wanted());
    assertEquals("MK-F-10", view.rules().get(0).id());
    assertTrue(view.rules().get(0).stated().isPresent());
  }

  @Test
  void verifies_against_its_signed_heads() {
    assertEquals(0, installation.verify("", Release.DECEMBER_18.heads()));
  }

  private static CaseSnapshot expected(JsonNode known) {
    Map<String, Map<String, String>> reviews = new TreeMap<>();
    for (JsonNode review : known.get("reviews")) {
      Map<String, String> steps = new TreeMap<>();
      review.get("steps").properties().forEach(s -> steps.put(s.getKey(), s.getValue().asText()));
      reviews.put(review.at("/type/id").asText(), steps);
    }
    List<String> kinds = ExpectedData.texts(known.get("kinds"));
    return new CaseSnapshot(kinds, known.get("hash").asText(), reviews);
  }

  private static CaseSnapshot actual(PartnershipId partnership, String reference) {
    CaseView seen =
        casework
            .cases()
            .view(
                new TenantUser(partnership, new PersonId(TEAM.get(partnership.value()))), reference)
            .orElseThrow();
    List<StoredEntry> entries = store.inTransaction(tx -> tx.journals().of(partnership, seen.id()));
    assertEquals(entries.size(), seen.history().size());
    Map<String, Map<String, String>> reviews = new TreeMap<>();
    for (ReviewStatus review : seen.assessment().reviews()) {
      Map<String, String> steps = new TreeMap<>();
      review.steps().forEach(s -> steps.put(s.step().id(), WireCodes.of(s.state())));
      reviews.put(review.type().id(), steps);
    }
    return new CaseSnapshot(
        entries.stream().map(StoredEntry::kind).toList(),
        entries.get(entries.size() - 1).hash().hex(),
        reviews);
  }
}
