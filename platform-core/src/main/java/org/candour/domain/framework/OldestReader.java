package org.candour.domain.framework;

/** The oldest release that can read a policy or an entry, of those that can serve side by side. */
public enum OldestReader {
  RELEASE_1_0,
  RELEASE_1_1,
  RELEASE_1_2,
  UNRELEASED
}
