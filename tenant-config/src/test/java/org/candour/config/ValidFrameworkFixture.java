package org.candour.config;

/** Exposes the small valid framework of a fictional partnership to tests in other packages. */
public final class ValidFrameworkFixture {
  public static final String TEXT = SmallFramework.SOUND;

  private ValidFrameworkFixture() {}
}
