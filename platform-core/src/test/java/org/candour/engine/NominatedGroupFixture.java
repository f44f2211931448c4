package org.candour.engine;

import static org.candour.engine.RuleFixtures.field;
import static org.candour.engine.RuleFixtures.rule;
import static org.candour.engine.RuleFixtures.yes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Body;
import org.candour.domain.body.ChairNotSet;
import org.candour.domain.body.Eligibility;
import org.candour.domain.body.Exclusion;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.ConstitutionFixture;
import org.candour.domain.framework.Framework;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.quorum.vote.VotingNotSet;
import org.candour.domain.rule.Citation;
import org.candour.domain.rule.Rule;

/**
 * Test fixture: the fictional partnership with a group whose seats are filled by nomination. It has
 * one lay member, who must have no interest in the matter, and one clinician, whom the director
 * appoints.
 */
public final class NominatedGroupFixture {
  static final Rule SEATS = rule("NS-A-01", "The group has one lay member.");
  static final Rule INDEPENDENT = rule("NS-A-02", "A lay member has no interest in the matter.");

  public static final HoldsSeat LAY = new HoldsSeat("group", "lay");

  static final HoldsSeat CLINICIAN = new HoldsSeat("group", "clinician");

  /** The eligibility requirement for the lay member. */
  public static final String INTEREST = "interest";

  public static final Framework FRAMEWORK = of(Northshire.FIRST);

  private NominatedGroupFixture() {}

  private static Framework of(Framework plain) {
    Map<String, Constitution> bodies = new LinkedHashMap<>(plain.bodies());
    bodies.put("group", group());
    Map<String, Field> asked =
        Map.of(INTEREST, field(INTEREST, "Has an interest in the matter", FieldKind.YES_NO));
    return RecordCopy.with(
        plain, Map.of("structure.bodies", bodies, "structure.appointmentQuestions", asked));
  }

  private static Constitution group() {
    Eligibility lay =
        new Eligibility(
            List.of(
                new Exclusion.Declared(
                    yes(INTEREST, "has an interest in the matter"),
                    Optional.of(INDEPENDENT),
                    false,
                    false)),
            List.of(),
            List.of());
    Eligibility clinician = new Eligibility(List.of(), List.of(), List.of("director"));
    return ConstitutionFixture.of(
        new Body(
            "group",
            "Members' Group",
            List.of(),
            List.of(seat("lay", "Lay member", lay), seat("clinician", "Clinician", clinician)),
            new ChairNotSet(),
            new Citation("Northshire handbook", "page 3"),
            Optional.empty(),
            Eligibility.unrestricted()),
        Optional.empty(),
        QuorumNotSet.silent(),
        Optional.empty(),
        VotingNotSet.silent(),
        Optional.empty());
  }

  private static Seat seat(String id, String name, Eligibility asks) {
    return new Seat(
        id,
        name,
        Optional.empty(),
        List.of(),
        1,
        Optional.empty(),
        Set.of(),
        true,
        true,
        true,
        false,
        asks,
        Optional.of(SEATS));
  }
}
