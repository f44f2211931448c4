package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.ChairNotSet;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.quorum.vote.VotingNotSet;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.Days;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("The bundled frameworks match the partnerships' documents")
class PolicyTest {

  @Nested
  @DisplayName("Milton Keynes")
  class MiltonKeynes {
    private final Framework framework = bundled("mk-together");

    @Test
    void sets_no_quorum_for_its_panel_and_recommends_one_that_is_not_adopted() {
      Constitution panel = body(framework, "lcrp");
      QuorumNotSet silent = (QuorumNotSet) panel.quorum();
      assertTrue(silent.recommended().isPresent());
      assertEquals(false, silent.adopted());
      assertTrue(panel.body().chair() instanceof ChairNotSet);
    }
  }

  @Nested
  @DisplayName("Stockport")
  class Stockport {
    private final Framework framework = bundled("stockport");

    @Test
    void sets_no_number_of_days_apart_from_its_panels_cycle() {
      assertThat(limits(framework))
          .filteredOn(l -> !l.rule().id().value().equals("ST-D-01"))
          .isNotEmpty()
          .allMatch(
              l ->
                  l.shape() instanceof TimeLimitShape.SetByCase
                      || (l.shape() instanceof TimeLimitShape.Within within
                          && within.limit().skippingClosures().equals(new Days(0))));
    }

    @Test
    void has_no_quorum_no_way_to_decide_and_nothing_recommended_in_their_place() {
      Constitution panel = body(framework, "learning-and-improvement-panel");
      assertEquals(QuorumNotSet.silent(), panel.quorum());
      assertEquals(VotingNotSet.silent(), panel.voting());
      assertTrue(framework.escalationPaths().isEmpty());
    }
  }

  private static Framework bundled(String id) {
    return BundledFrameworks.framework(new PartnershipId(id));
  }

  private static Constitution body(Framework framework, String id) {
    return Optional.ofNullable(framework.bodies().get(id)).orElseThrow();
  }

  private static List<TimeLimit> limits(Framework framework) {
    return framework.pathways().stream()
        .flatMap(r -> r.steps().stream())
        .flatMap(s -> s.limits().stream())
        .toList();
  }
}
