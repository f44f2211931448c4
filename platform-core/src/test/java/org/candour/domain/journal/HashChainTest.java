package org.candour.domain.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The hash chain of a journal")
class HashChainTest {
  private static final byte[] STORED = bytes("{\"what\":\"CaseOpened\"}");

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] first() {
    return HashChain.next(HashChain.start(), "northshire", "case-1", 1, 1, STORED);
  }

  @Test
  void begins_with_32_immutable_zero_bytes() {
    HashChain.start()[0] = 1;
    assertArrayEquals(new byte[32], HashChain.start());
  }

  @Test
  void is_the_same_for_the_same_bytes_for_ever() {
    assertEquals(
        "4c1630d192d852275541cd3aeaa3a0e678ce30dde9bdf79f21443d9d1244f23c",
        HexFormat.of().formatHex(first()),
        "worked out by another program; a changed hash breaks every chain in store");
  }

  @Test
  void changes_with_the_sequence_number_journal_partnership_or_format() {
    byte[] start = HashChain.start();
    assertFalse(
        Arrays.equals(first(), HashChain.next(start, "northshire", "case-1", 2, 1, STORED)));
    assertFalse(
        Arrays.equals(first(), HashChain.next(start, "northshire", "case-2", 1, 1, STORED)));
    assertFalse(
        Arrays.equals(first(), HashChain.next(start, "southshire", "case-1", 1, 1, STORED)));
    assertFalse(
        Arrays.equals(first(), HashChain.next(start, "northshire", "case-1", 1, 2, STORED)));
  }

  @Test
  void separates_the_partnership_and_subject_ids_unambiguously() {
    assertFalse(
        Arrays.equals(
            HashChain.next(HashChain.start(), "north", "shire", 1, 1, STORED),
            HashChain.next(HashChain.start(), "norths", "hire", 1, 1, STORED)));
  }

  @Test
  void breaks_for_all_that_follows_when_an_earlier_entry_changes() {
    byte[] other = HashChain.next(HashChain.start(), "northshire", "case-1", 1, 1, bytes("{}"));
    assertFalse(
        Arrays.equals(
            HashChain.next(first(), "northshire", "case-1", 2, 1, STORED),
            HashChain.next(other, "northshire", "case-1", 2, 1, STORED)));
  }

  @Test
  void commits_to_a_personal_value_only_together_with_its_salt() {
    byte[] value = bytes("Dora Finch");
    assertFalse(
        Arrays.equals(
            HashChain.commitment(new byte[16], value),
            HashChain.commitment(bytes("another salt 016"), value)));
    assertArrayEquals(
        HashChain.commitment(new byte[16], value), HashChain.commitment(new byte[16], value));
  }
}
