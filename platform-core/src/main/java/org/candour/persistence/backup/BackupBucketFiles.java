package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.BucketCheck;
import org.candour.persistence.BucketCheck.BucketFile;
import org.candour.persistence.s3.S3ChunkStore;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A backup's copies of the files in the S3 bucket. Each is a zip whose entries are the bucket's
 * objects, so that an operator can put one file back with ordinary tools.
 *
 * @param copied the files that the backup holds
 * @param leftOut the files that its rows refer to, but that only the bucket can supply
 */
record BackupBucketFiles(BackupFolder backup, List<BucketFile> copied, List<BucketFile> leftOut) {
  /** The metadata field that lists the files which the service deleted during the backup. */
  static final String DELETED = "deletedFiles";

  private static String name(BucketFile file) {
    return "files/" + file.path() + ".zip";
  }

  /** Returns a writer of the files into a new backup. */
  static BucketCheck.Copy writer(BackupFolder backup) {
    return new BucketCheck.Copy() {
      private @Nullable ZipOutputStream zip;

      @Override
      public void add(BucketFile file, int number, ByteString chunk) throws IOException {
        if (zip == null) {
          zip = new ZipOutputStream(backup.createData(name(file)));
          zip.setLevel(Deflater.NO_COMPRESSION); // the chunks are encrypted
        }
        zip.putNextEntry(new ZipEntry(Integer.toString(number)));
        zip.write(chunk.array());
      }

      @Override
      public void end(BucketFile file, boolean whole) throws IOException {
        if (zip != null) {
          zip.close();
          zip = null;
          if (!whole) {
            backup.deleteData(name(file));
          }
        }
      }
    };
  }

  /** Finds the files from the backup's own rows, so that it needs no database. */
  static BackupBucketFiles of(BackupFolder backup) throws IOException, ImportException {
    Set<String> deleted = new HashSet<>();
    backup.metadata().path(DELETED).forEach(path -> deleted.add(path.asText()));
    List<BucketFile> copied = new ArrayList<>();
    List<BucketFile> leftOut = new ArrayList<>();
    try (BufferedReader lines = backup.lines("attached_file")) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode row = RowJsonCodec.read(line);
        BucketFile file =
            new BucketFile(
                new PartnershipId(row.path(TableCatalogue.WHOSE).asText()),
                row.path("id").asText(),
                row.path("pieces").asInt(),
                Optional.empty());
        if (row.path("outside").asInt() != 0
            && row.has("sealed_key")
            && !deleted.contains(file.path())) {
          (backup.hasData(name(file)) ? copied : leftOut).add(file);
        }
      }
    }
    return new BackupBucketFiles(backup, copied, leftOut);
  }

  /** Returns the paths of the files that are in neither the backup nor the bucket. */
  List<String> missingFrom(Optional<S3ChunkStore> bucket) throws IOException {
    List<String> missing = new ArrayList<>();
    for (BucketFile file : leftOut) {
      if (bucket.isEmpty() || !bucket.get().hasAll(file.partnership(), file.id(), file.chunks())) {
        missing.add(file.path());
      }
    }
    return missing;
  }

  /** Puts each copied chunk into the bucket, unless it is already there and the same. */
  void restoreTo(S3ChunkStore bucket) throws IOException, ImportException {
    for (BucketFile file : copied) {
      try (ZipInputStream zip = new ZipInputStream(backup.openData(name(file)))) {
        for (int number = 0; zip.getNextEntry() != null; number++) {
          ByteString chunk = ByteString.of(zip.readAllBytes());
          if (!bucket.find(file.partnership(), file.id(), number).equals(Optional.of(chunk))) {
            bucket.put(file.partnership(), file.id(), number, chunk);
          }
        }
      }
    }
  }
}
