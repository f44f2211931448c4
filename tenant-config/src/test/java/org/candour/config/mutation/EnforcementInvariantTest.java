package org.candour.config.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.Sample;
import org.candour.config.example.Example;
import org.candour.config.register.RuleEvidence;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Loosens each rule that the coverage page calls enforced, and requires an example or a {@link
 * Breach} that {@code register/evidence.csv} names for it to notice. There are no exceptions.
 *
 * <p>{@code -Dcandour.proof.rules=KE-H,DU-T-05} selects rules by the start of their ids. The proof
 * of each is written to {@code target/enforcement.txt}.
 */
@Tag("sampled")
@DisplayName("A rule that is called enforced")
class EnforcementInvariantTest {
  private static final String SELECTED = System.getProperty("candour.proof.rules", "");
  private static final int SAMPLE = 8;

  private final Map<String, PartnershipId> partnerships =
      RuleRegister.rows().stream()
          .collect(
              Collectors.toMap(RuleRegister.Row::id, row -> new PartnershipId(row.partnership())));

  @Test
  void changes_what_happens_in_its_named_test_when_it_is_loosened() throws IOException {
    List<EnforcementProof.Result> results =
        selected().parallelStream().map(this::prove).flatMap(List::stream).toList();
    Files.write(Path.of("target/enforcement.txt"), results.stream().map(Object::toString).toList());

    assertThat(results).isNotEmpty().filteredOn(result -> !result.proved()).isEmpty();
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "its setup breaks, kent, KE-M-03, nothing-before-declaring",
    "it only reads the policy back, kent, KE-A-01, seats-of-the-groups",
    "it is refused anyway, fenmoor, FM-J-03, nothing-else-begins"
  })
  void is_not_proved_by_an_example_that_fails_because(
      String why, String partnership, String rule, String id) {
    EnforcementProof proof = EnforcementProof.of(new PartnershipId(partnership));

    assertThat(proof.examples().all()).extracting(Example::id).contains(id);
    assertThat(proof.prove(rule, example -> example.id().equals(id), List.of()))
        .as(why)
        .extracting(EnforcementProof.Result::proved)
        .containsExactly(false);
  }

  private List<RuleEvidence> selected() {
    Stream<RuleEvidence> enforced =
        RuleEvidence.all().stream().filter(line -> line.state() == RuleEvidence.State.ENFORCED);
    if (SELECTED.isEmpty()) {
      List<PartnershipId> sampled = Sample.partnerships();
      return Sample.of(
          SAMPLE,
          enforced.filter(line -> sampled.contains(partnerships.get(line.rule()))).toList());
    }
    return enforced
        .filter(line -> Stream.of(SELECTED.split(",", -1)).anyMatch(line.rule()::startsWith))
        .toList();
  }

  private List<EnforcementProof.Result> prove(RuleEvidence line) {
    return EnforcementProof.of(partnerships.get(line.rule()))
        .prove(line.rule(), line::names, line.breaches().stream().map(Breach::valueOf).toList());
  }
}
