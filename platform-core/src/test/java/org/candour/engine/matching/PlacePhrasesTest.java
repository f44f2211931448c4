package org.candour.engine.matching;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacePhrasesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      true  | Juniper House, Wexcombe Way, Olney | Juniper House, Wexcombe Way, Olney
      true  | Juniper House, Wexcombe Lane | Flat 2, JUNIPER HOUSE WEXCOMBE LN, MK46 5AB
      true  | The Old Forge, Mill Road | The Old Forge, 3 Mill Rd
      false | Juniper House, Wexcombe Way | Rowan House, Wexcombe Way
      false | Juniper House, Wexcombe Way | Juniper House, Mill Road
      true  | Juniper House, Olney | Juniper House, Olney
      true  | Juniper House, Olney | Flat 2, JUNIPER HOUSE, Olney, Bucks, MK46 5AB
      true  | The Old Forge, Olney | The Old Forge, Olney
      true  | Rosedale, MK46 5AB | Rosedale, mk465ab
      false | Juniper House, Olney | Rowan House, Olney
      false | Juniper House, Olney | Juniper House, Bedford
      false | Rose Cottage, Church End, Olney | Rose Cottage, Church End, Bedford
      false | Juniper House, Olney, MK46 5AB | Juniper House, Olney, MK16 8AR
      false | Juniper House | Juniper House
      false | 3 Manor Farm, Olney | 5 Manor Farm, Olney
      false | 3 Wexcombe, Olney | 5 Wexcombe, Olney
      false | Manor Farm Road, Olney | Manor Farm Road, Olney
      false | High Street, Olney | High Street, Olney
      false | 3 Mill Road, Kents Hill | 5 Mill Road, Kents Hill
      false | Flat 2, 31 High Street, MK16 8AR | 2 High Street, MK17 8RF
      false | Juniper House, Mill Road, MK1 6AR | Juniper House, Mill Road, MK16 8AR
      true  | 31 High Street, MK16 8AR | 31 High St, mk169zz
      true  | 31 High Street, MK16 8AR | 31 High Street
      """)
  void a_house_is_known_by_its_number_or_name_within_a_postcode_district(
      boolean same, String address, String other) {
    assertThat(PlacePhrases.isSameHouse(address, other)).isEqualTo(same);
    assertThat(PlacePhrases.isSameHouse(other, address)).isEqualTo(same);
  }
}
