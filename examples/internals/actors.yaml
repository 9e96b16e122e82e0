# The session of stream-session.yaml as deployed hosts run it, with the cluster layer in place of gossip.
extends: stream-session.yaml
profile: ringsim
