package org.candour.application.assurance.learning;

import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.InstantSource;
import java.util.Optional;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.StoredFileService;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.domain.tenancy.PartnershipId;

/** Opens the files of a bulletin for anyone who may read it. */
@SingletonBean
public class BulletinFiles {
  private final SharingService sharing;
  private final StoredFileService files;

  /** One file, which is offered under its bulletin's title rather than its own name. */
  public record Download(PartnershipId partnership, String title, ReleaseRow.PublicFile file) {}

  @Inject
  public BulletinFiles(
      Store store, ReferenceDataCache cache, InstantSource clock, FileStorageConfig storage) {
    this.sharing =
        new SharingService(
            new CommandRunner(store, cache, clock), new QueryRunner(store, cache, clock));
    this.files = new StoredFileService(store, storage);
  }

  /** Finds a file by its position in the bulletin, counting from 1. */
  public Optional<Download> find(TenantUser user, String bulletin, String number) {
    int index = number.matches("[0-9]{1,2}") ? Integer.parseInt(number) - 1 : -1;
    return sharing
        .view(user, bulletin)
        .flatMap(SharedLearning::bulletin)
        .filter(content -> index >= 0 && index < content.files().size())
        .map(
            content ->
                new Download(user.partnership(), content.title(), content.files().get(index)));
  }

  public void writeTo(Download download, OutputStream out) throws IOException {
    files.writeTo(download.partnership(), download.file().id(), out);
  }
}
