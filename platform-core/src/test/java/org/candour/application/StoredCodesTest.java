package org.candour.application;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.journal.JournalSubject;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Offer;
import org.candour.proof.MerkleLeaf;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pins the names of enum constants that are stored or published outside the entries that {@link
 * StoredEntriesTest} covers.
 */
@DisplayName("A constant used in database rows or URLs")
class StoredCodesTest {
  static Stream<Arguments> codes() {
    return Stream.of(
        Arguments.of(
            ReadKind.class,
            "CASE TIMELINE HISTORY PAPER FILE ENTRY JOURNAL MEETING EXPORT PROOF COMPARISON"
                + " READINGS ACCESS PEOPLE SAMPLE ACTIONS SEARCH SUBJECT_ACCESS"),
        Arguments.of(ActionStatus.State.class, "AGREED UNDER_WAY DONE CANNOT ACCEPTED GIVEN_UP"),
        Arguments.of(JournalSubject.Kind.class, "CASE BODY PARTNERSHIP"),
        Arguments.of(MerkleLeaf.Kind.class, "CALENDAR FRAMEWORK JOURNAL"),
        Arguments.of(
            Offer.Act.class,
            "DO PLAN_MEETING PLAN_DAY DECIDE ENDORSE EXTEND RAISE_DISAGREEMENT"
                + " ESCALATE_DISAGREEMENT SETTLE_DISAGREEMENT"));
  }

  @ParameterizedTest
  @MethodSource("codes")
  void keeps_its_name(Class<? extends Enum<?>> type, String names) {
    assertEquals(
        new TreeSet<>(Set.of(names.split(" "))),
        Stream.of(type.getEnumConstants()).map(Enum::name).collect(toCollection(TreeSet::new)),
        "A name here is never changed or taken away; add the name of a new constant.");
  }
}
