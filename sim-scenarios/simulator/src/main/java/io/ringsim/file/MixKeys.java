package io.ringsim.file;

import io.ringsim.scenario.syntax.Form;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.workload.Workload.Mix;
import java.util.Optional;

/** The keys of a workload's {@code mix:}. The share of reads defaults to 100% minus the writes and the deletes. */
final class MixKeys {
    /** The rounding error that the sum of the shares may have. */
    private static final double SHARE_TOLERANCE = 1e-6;

    static final Form<Mix> FORM = form();

    private MixKeys() {}

    private static Form<Mix> form() {
        var form = new Form.Builder<Mix>();
        var writes = form.add(FormKey.optional("writes", KeyType.SHARE).asField(mix -> Optional.of(mix.writes())));
        var reads = form.addShorthand(FormKey.optional("reads", KeyType.SHARE));
        var deletes = form.add(shareKey("deletes").asField(Mix::deletes));
        var batches = form.add(shareKey("batches").asField(Mix::batches));
        var scans = form.add(shareKey("scans").asField(Mix::scans));
        var adds = form.add(shareKey("adds").asField(Mix::adds));
        var queues = form.add(shareKey("queues").asField(Mix::queues));
        var statements = form.add(shareKey("statements").asField(Mix::statements));
        return form.build((keys, symbols) -> {
            Optional<Double> readShare = reads.readOrDefault(keys, symbols);
            double deleteShare = deletes.readOrDefault(keys, symbols);
            double writeShare = writes.readOrDefault(keys, symbols)
                    .orElse(readShare.map(share -> 1 - share - deleteShare).orElse(0.0));
            double totalShare = writeShare + deleteShare + readShare.orElse(1 - writeShare - deleteShare);
            boolean isValid =
                    writeShare >= 0 && writeShare + deleteShare <= 1 && Math.abs(totalShare - 1) <= SHARE_TOLERANCE;
            if (!isValid) {
                keys.error(
                        "writes, reads and deletes do not add up to 100%",
                        "use mix: { writes: 50%, deletes: 5% }; the rest are reads");
            }
            return Optional.of(new Mix(
                    isValid ? writeShare : 0,
                    deleteShare,
                    batches.readOrDefault(keys, symbols),
                    scans.readOrDefault(keys, symbols),
                    adds.readOrDefault(keys, symbols),
                    queues.readOrDefault(keys, symbols),
                    statements.readOrDefault(keys, symbols)));
        });
    }

    private static FormKey<Double> shareKey(String name) {
        return FormKey.withDefault(name, KeyType.SHARE, 0.0);
    }
}
