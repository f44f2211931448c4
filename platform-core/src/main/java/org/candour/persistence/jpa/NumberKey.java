package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, number). */
class NumberKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  int number;

  @Override
  List<Object> parts() {
    return List.of(partnership, number);
  }
}
