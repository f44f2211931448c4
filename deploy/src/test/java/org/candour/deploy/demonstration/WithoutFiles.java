package org.candour.deploy.demonstration;

import java.util.List;
import org.candour.casework.command.Who;
import org.candour.casework.files.Where;
import org.candour.casework.packs.PackOf;

/** Creates the demo cases without files or packs, for a store that is benchmarked or copied. */
public final class WithoutFiles implements FilesAndPacks {
  @Override
  public void attach(Who who, Where where, String name, List<List<String>> rows) {}

  @Override
  public void pack(Who who, PackOf of) {}
}
