package org.candour.domain.framework;

import java.time.LocalDate;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Body;
import org.candour.domain.body.Eligibility;
import org.candour.domain.body.Exclusion;
import org.candour.domain.body.Post;
import org.candour.domain.body.Register;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.criteria.Facts;
import org.candour.domain.form.Field;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReminderSchedule;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.CountingConvention;

/** Creates {@link Framework} values for tests, with defaults for the other components. */
public final class FrameworkFixture {
private FrameworkFixture() {}

/** Creates a framework with no appointment questions and no duties outside reviews. */
public static Framework of(
      PartnershipId partnership,
      String name,
      int version,
      LocalDate inForceFrom,
      String changes,
      CountingConvention counting,
      Optional<String> assumedCounting,
      String bankHolidays,
      Map<String, String> words,
      Map<String, Agency> agencies,
      Map<String, Post> posts,
      Map<String, Constitution> bodies,
      Map<String, Field> facts,
      Map<String, ReviewType> reviews,
      Map<String, EscalationPath> ladders,
      Map<String, Rule> rules) { return new Framework(
        partnership,
        name,
        version,
        inForceFrom,
        changes,
        counting,
        assumedCounting,
        bankHolidays,
        words,
        agencies,
        posts,
        bodies,
        facts,
        reviews,
        ladders,
        rules,
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        Map.of(),
        List.of(),
        Optional.empty(),
        CaseAccessRules.notSet()); }
}
