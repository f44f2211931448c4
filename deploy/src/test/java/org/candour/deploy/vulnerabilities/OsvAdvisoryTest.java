package org.candour.deploy.vulnerabilities;

import static org.candour.deploy.vulnerabilities.VulnerabilityScanFixture.affected;
import static org.candour.deploy.vulnerabilities.VulnerabilityScanFixture.json;
import static org.candour.deploy.vulnerabilities.VulnerabilityScanFixture.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("An advisory affects a component")
class OsvAdvisoryTest {
  private static final String NAME = "org.example:lib";

  @Nested
  class By_a_range {
    @Test
    void from_the_version_that_introduced_it() {
      OsvAdvisory since = about(range("{'introduced': '1.2'}"));
      assertFalse(since.affects(maven("1.1.9")));
      assertTrue(since.affects(maven("1.2")));
      assertTrue(since.affects(maven("9")));
    }

    @Test
    void until_the_version_that_fixes_it() {
      OsvAdvisory fixed = about(range("{'introduced': '0'}, {'fixed': '1.2'}"));
      assertTrue(fixed.affects(maven("1.1.9")));
      assertFalse(fixed.affects(maven("1.2")));
      assertFalse(fixed.affects(maven("1.10")));
    }

    @Test
    void with_the_last_affected_version_and_not_the_next() {
      OsvAdvisory last = about(range("{'introduced': '1.0'}, {'last_affected': '1.2'}"));
      assertTrue(last.affects(maven("1.2")));
      assertTrue(last.affects(maven("1.2.0")), "which is the same to Maven");
      assertFalse(last.affects(maven("1.2.1")));
      assertTrue(about(range("{'last_affected': '1'}, {'introduced': '1'}")).affects(maven("1")));
      assertFalse(about(range("{'last_affected': '1'}, {'introduced': '1'}")).affects(maven("2")));
    }

    @Test
    void below_a_limit_only() {
      OsvAdvisory limited = about(range("{'introduced': '1.0'}, {'limit': '2.0'}"));
      assertTrue(limited.affects(maven("1.9")));
      assertFalse(limited.affects(maven("2.0")));
      assertTrue(about(range("{'introduced': '1.0'}, {'limit': '*'}")).affects(maven("3.0")));
    }

    @Test
    void from_before_any_version_when_it_begins_with_0() {
      assertTrue(about(range("{'fixed': '1.0'}, {'introduced': '0'}")).affects(maven("0-alpha")));
    }

    @Test
    void that_is_one_of_two() {
      assertBothRanges(
          about(
              range(
                  "{'introduced': '1.0'}, {'fixed': '1.4'},"
                      + " {'introduced': '2.0'}, {'fixed': '2.3'}")));
      assertBothRanges(
          about(
              json(
                  """
                  'ranges': [
                    {'type': 'ECOSYSTEM', 'events': [{'introduced': '2.0'}, {'fixed': '2.3'}]},
                    {'type': 'SEMVER', 'events': [{'introduced': '1.0'}, {'fixed': '1.4'}]}]
                  """)));
    }

    private void assertBothRanges(OsvAdvisory both) {
      assertTrue(both.affects(maven("1.3.9")));
      assertFalse(both.affects(maven("1.4")));
      assertTrue(both.affects(maven("2.0")));
      assertFalse(both.affects(maven("2.3")));
      assertEquals(Optional.of("1.4"), both.fixedIn(maven("1.0")));
      assertEquals(Optional.of("2.3"), both.fixedIn(maven("2.1")));
    }

    @Test
    void but_not_of_commits() {
      String commits = json("'ranges': [{'type': 'GIT', 'events': [{'introduced': '0'}]}]");
      assertFalse(about(commits).affects(maven("1.0")));
    }
  }

  @Nested
  class In_the_order_of_its_ecosystem {
    @Test
    void where_a_candidate_comes_before_its_release() {
      OsvAdvisory fixed = about(range("{'introduced': '1.0-rc1'}, {'fixed': '1.0'}"));
      assertFalse(fixed.affects(maven("1.0-beta-2")));
      assertTrue(fixed.affects(maven("1.0-rc1")));
      assertTrue(fixed.affects(maven("1.0-SNAPSHOT")));
      assertFalse(fixed.affects(maven("1.0")));
      assertFalse(fixed.affects(maven("1.0.1")));
      assertFalse(fixed.affects(maven("1.0.payara-p1")), "a word it does not know comes after");
    }

    @Test
    void where_npm_counts_betas_as_numbers() {
      OsvAdvisory fixed =
          advisory(affected("npm", "@a/b", range("{'introduced': '0'}, {'fixed': '1.0.0-b.11'}")));
      assertTrue(fixed.affects(npm("1.0.0-b.2")));
      assertFalse(fixed.affects(npm("1.0.0-b.11")));
      assertFalse(fixed.affects(npm("1.0.0")));
    }

    @Test
    void and_a_version_that_is_invalid_there_is_refused() {
      OsvAdvisory fixed =
          advisory(affected("npm", "@a/b", range("{'introduced': '0'}, {'fixed': 'soon'}")));
      assertThrows(IllegalArgumentException.class, () -> fixed.affects(npm("1.0.0")));
    }
  }

  @Nested
  class Or_does_not {
    @Test
    void when_its_versions_are_listed_and_this_one_is_not() {
      OsvAdvisory listed = about(json("'versions': ['1.0', '1.2']"));
      assertTrue(listed.affects(maven("1.2")));
      assertFalse(listed.affects(maven("1.1")));
    }

    @Test
    void when_the_package_of_that_name_is_of_another_ecosystem() {
      String all = range("{'introduced': '0'}");
      assertFalse(advisory(affected("PyPI", NAME, all)).affects(maven("1.0")));
      assertFalse(advisory(affected("npm", NAME, all)).affects(maven("1.0")));
      assertTrue(advisory(affected("Maven:https://r.example", NAME, all)).affects(maven("1.0")));
    }

    @Test
    void when_it_was_withdrawn() {
      String open =
          VulnerabilityScanFixture.advisory(
              "A-1", "HIGH", affected("Maven", NAME, range("{'introduced': '0'}")));
      assertTrue(read(open).affects(maven("1.0")));
      String withdrawn =
          open.replace("{\"id\"", "{\"withdrawn\": \"2026-02-28T10:00:00Z\", \"id\"");
      assertFalse(read(withdrawn).affects(maven("1.0")));
    }
  }

  @Nested
  class And_names_the_version_that_fixes_it {
    @Test
    void unless_there_is_none() {
      OsvAdvisory open = about(range("{'introduced': '1.0'}"));
      assertEquals(Optional.empty(), open.fixedIn(maven("1.0")));
    }

    @Test
    void unless_another_of_its_ranges_affects_that_version() {
      OsvAdvisory again =
          advisory(
              affected("Maven", NAME, range("{'introduced': '0'}, {'fixed': '1.4'}")),
              affected("Maven", NAME, range("{'introduced': '1.4'}, {'fixed': '1.5'}")));
      assertEquals(Optional.of("1.5"), again.fixedIn(maven("1.0")));
    }
  }

  private static OsvAdvisory about(String versions) {
    return advisory(affected("Maven", NAME, versions));
  }

  private static OsvAdvisory advisory(String... affected) {
    return read(VulnerabilityScanFixture.advisory("A-1", "HIGH", affected));
  }

  private static OsvAdvisory read(String document) {
    try {
      return OsvAdvisory.of(new ObjectMapper().readTree(document));
    } catch (JsonProcessingException broken) {
      throw new IllegalStateException(broken);
    }
  }

  private static SbomComponent maven(String version) {
    return new SbomComponent(Ecosystem.MAVEN, NAME, version, "");
  }

  private static SbomComponent npm(String version) {
    return new SbomComponent(Ecosystem.NPM, "@a/b", version, "");
  }
}
