package org.candour.config;

/** Exposes the small valid framework of a fictional partnership to tests in other packages. */
public final class SoundFramework {
  public static final String TEXT = Small.SOUND;

  private SoundFramework() {}
}
